import { findIncus } from '../../clusters/incus.ts';
import { describeInstanceCommands } from './suite.ts';

describeInstanceCommands(await findIncus(6));
