import { instanceStopChecks } from './checks/instance-stops.ts';
import { onCluster } from './suite.ts';
import { realLxd, simulated } from './targets.ts';

// LXD 5.21 adds no behavior to these checks. Each real Incus has its own file.
const VERSIONS = ['lxd-5.0', 'lxd-6', 'lxd-6.10', 'incus-6', 'incus-7.8'] as const;

for (const target of [...VERSIONS.map(simulated), await realLxd()]) onCluster(target, instanceStopChecks);
