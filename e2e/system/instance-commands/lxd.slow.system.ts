import { findLxd } from '../../clusters/lxd.ts';
import { describeInstanceCommands } from './suite.ts';

describeInstanceCommands(await findLxd());
