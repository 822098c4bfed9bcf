import { instanceUsageChecks } from './checks/instance-usage.ts';
import { onCluster } from './suite.ts';
import { realLxd, simulated } from './targets.ts';

// Each real Incus has its own file.
for (const target of [simulated('lxd-5.0'), simulated('lxd-6'), simulated('incus-6'), await realLxd()])
  onCluster(target, instanceUsageChecks);
