import { findLxd } from '#e2e/clusters/lxd.ts';
import { driveWithScript, testRollingMaintenance } from './suite.ts';

testRollingMaintenance(await findLxd(), driveWithScript, 'evacuating');
