import { findLxd } from '../../clusters/lxd.ts';
import { driveWithScript, testRollingMaintenance } from './suite.ts';

testRollingMaintenance(await findLxd(), driveWithScript, 'evacuating');
