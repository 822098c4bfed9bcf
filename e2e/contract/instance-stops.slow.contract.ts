import { instanceStopChecks } from './checks/instance-stops.ts';
import { onCluster } from './suite.ts';
import { realLxd, simulated } from './targets.ts';

// LXD 5.21 adds no behavior to these checks. Each real Incus has its own file.
for (const target of [simulated('lxd-5.0'), simulated('lxd-6'), simulated('incus-6'), await realLxd()])
  onCluster(target, instanceStopChecks);
