import { checkCluster } from './suite.ts';
import { simulated } from './targets.ts';

checkCluster(simulated('lxd-5.21'));
checkCluster(simulated('lxd-6'));
checkCluster(simulated('lxd-6.10'));
checkCluster(simulated('incus-6'));
checkCluster(simulated('incus-7.8'));
