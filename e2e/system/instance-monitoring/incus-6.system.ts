import { findIncus } from '#e2e/clusters/incus.ts';
import { describeInstanceMonitoring } from './suite.ts';

await describeInstanceMonitoring(await findIncus(6), {
  identity: 'restrictedWithProjects',
  faults: ['missing-pool'],
});
