import type { TestCluster } from '../clusters/cluster.ts';
import { eventually } from '../contract/eventually.ts';
import { connectToServer, instancePath } from '../system/placement/server-api.ts';

/** The containers of each member, with their memory limits in GiB. */
const CONTAINERS = [
  { 'db-primary': 8, 'web-1': 2, 'api-1': 4, dns: 1 },
  { 'db-replica': 8, 'web-2': 2, queue: 2 },
  { 'web-3': 2, 'api-2': 4, metrics: 4, 'ci-runner': 6 },
];

export async function startContainers(cluster: TestCluster): Promise<void> {
  for (const [index, member] of cluster.memberNames.entries()) {
    const api = connectToServer(cluster, member);
    for (const [name, limitGiB] of Object.entries(CONTAINERS[index] ?? {})) {
      const instance = { project: 'default', name };
      // A member that has just restarted rejects this until the others have reconnected to its events.
      // The instance can exist even so.
      const exists = (): Promise<unknown> => api.request('GET', instancePath(instance));
      await eventually(() => cluster.createInstance({ name, member }).catch(exists), { pauseMs: 2000 });
      await api.request('PATCH', instancePath(instance), { config: { 'limits.memory': `${limitGiB}GiB` } });
      await api.operate('PUT', instancePath(instance, '/state'), { action: 'start' });
    }
  }
}
