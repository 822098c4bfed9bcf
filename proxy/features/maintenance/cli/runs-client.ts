/** The maintenance routes of one cluster. */

import * as z from 'zod/mini';
import type { ApiClient, ApiFailure } from '#core/cli/api-client.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { err, ok, type Result } from '#core/util/result.ts';
import { MaintenanceReport, MaintenanceRuns } from '#core/wire/maintenance-run.ts';

const ClusterKeys = z.object({ clusters: z.array(z.object({ key: z.string(), name: z.string() })) });

/** Returns the API path of the cluster with this ID or name, or of the only cluster. */
export async function findCluster(
  api: ApiClient,
  wanted: string | undefined,
): Promise<Result<string, ApiFailure>> {
  const list = await api.get('/clusters', ClusterKeys);
  if (!list.ok) return list;
  const { clusters } = list.value;
  const found =
    wanted === undefined
      ? clusters.find(() => clusters.length === 1)
      : (clusters.find(({ key }) => key === wanted) ?? clusters.find(({ name }) => name === wanted));
  if (found !== undefined) return ok(`/clusters/${encodeURIComponent(found.key)}`);
  if (clusters.length === 0) return err({ kind: 'rejected', message: 'the token has access to no cluster' });
  const problem = wanted === undefined ? 'there are several clusters' : `unknown cluster ${wanted}`;
  const keys = clusters.map(({ key }) => key).join(', ');
  return err({ kind: 'rejected', message: `${problem}; pass --cluster with one of: ${keys}` });
}

/** Returns the API path of the run with this ID. The default is the active run, or else the latest. */
export async function findRun(
  api: ApiClient,
  { cluster, run }: { cluster?: string; run?: string },
): Promise<Result<string, ApiFailure>> {
  const path = await findCluster(api, cluster);
  if (!path.ok) return path;
  if (run !== undefined) return ok(`${path.value}/maintenance/${run}`);
  const list = await api.get(`${path.value}/maintenance`, MaintenanceRuns);
  if (!list.ok) return list;
  const { runs } = list.value;
  const found = runs.find(({ endedAtMs }) => endedAtMs === null) ?? runs[0];
  return found === undefined
    ? err({
        kind: 'rejected',
        message: `the cluster has no maintenance run; start one with ${INVOCATION.command} maintenance start`,
      })
    : ok(`${path.value}/maintenance/${encodeURIComponent(found.id)}`);
}

export const readRun = (api: ApiClient, path: string): Promise<Result<MaintenanceReport, ApiFailure>> =>
  api.get(path, MaintenanceReport);
