import { instanceStopChecks } from './checks/instance-stops.ts';
import { checkCluster, onCluster } from './suite.ts';
import { realIncus } from './targets.ts';

const target = await realIncus(7);
checkCluster(target);
onCluster(target, instanceStopChecks);
