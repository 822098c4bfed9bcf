import { findIncus } from '#e2e/clusters/incus.ts';
import { describeInstanceMonitoring } from './suite.ts';

// unavailable.system.ts covers a missing pool on Incus 7.
await describeInstanceMonitoring(await findIncus(7), { identity: 'admin', faults: [] });
