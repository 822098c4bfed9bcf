import { it } from 'vitest';
import { findIncus } from '#e2e/clusters/incus.ts';
import { testPlacement } from './suite.ts';

const software = await findIncus(7);
if ('missing' in software) it.skip(`not here: ${software.missing}`);
else testPlacement(software);
