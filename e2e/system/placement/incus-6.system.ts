import { it } from 'vitest';
import { findIncus } from '#e2e/clusters/incus.ts';
import { testPlacement } from './suite.ts';

/** These rounds use only rules that Incus 6 shares with Incus 7. See proxy/core/domain/placement/rules.ts. */
const SAME_AS_INCUS_7 = ['devices', 'instance settings', 'autostart', 'mode stop'];

const software = await findIncus(6);
if ('missing' in software) it.skip(`not here: ${software.missing}`);
else testPlacement(software, SAME_AS_INCUS_7);
