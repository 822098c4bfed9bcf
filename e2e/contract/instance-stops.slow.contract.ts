import { instanceStopChecks } from './checks/instance-stops.ts';
import { onCluster } from './suite.ts';
import { realIncus, realLxd, simulated } from './targets.ts';

const targets = [
  simulated('lxd-5.0'),
  simulated('lxd-5.21'),
  simulated('lxd-6'),
  simulated('incus-6'),
  await realLxd(),
  await realIncus(6),
  await realIncus(7),
];
for (const target of targets) onCluster(target, instanceStopChecks);
