import { findLxd } from '#e2e/clusters/lxd.ts';
import { describeInstanceMonitoring } from './suite.ts';

await describeInstanceMonitoring(await findLxd(), {
  identity: 'restrictedWithProjects',
  faults: ['killed-daemon', 'missing-pool', 'missed-stop'],
});
