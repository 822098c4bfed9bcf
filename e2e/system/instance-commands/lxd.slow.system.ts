import { findLxd } from '#e2e/clusters/lxd.ts';
import { describeInstanceCommands } from './suite.ts';

describeInstanceCommands(await findLxd());
