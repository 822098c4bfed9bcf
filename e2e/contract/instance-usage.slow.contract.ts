import { instanceUsageChecks } from './checks/instance-usage.ts';
import { onCluster } from './suite.ts';
import { realLxd, simulated } from './targets.ts';

// Each real Incus has its own file.
const VERSIONS = ['lxd-5.0', 'lxd-6', 'lxd-6.10', 'incus-6', 'incus-7.8'] as const;

for (const target of [...VERSIONS.map(simulated), await realLxd()]) onCluster(target, instanceUsageChecks);
