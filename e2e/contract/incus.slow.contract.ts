import { checkCluster } from './suite.ts';
import { realIncus, simulated } from './targets.ts';

checkCluster(simulated('incus-6'));
checkCluster(await realIncus(6));
checkCluster(await realIncus(7));
