import { checkCluster } from './suite.ts';
import { realLxd } from './targets.ts';

checkCluster(await realLxd());
