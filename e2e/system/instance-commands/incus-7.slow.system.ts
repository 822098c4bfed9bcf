import { findIncus } from '#e2e/clusters/incus.ts';
import { describeInstanceCommands } from './suite.ts';

describeInstanceCommands(await findIncus(7));
