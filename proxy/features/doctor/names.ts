/** Checks that the members, projects and instances which the configuration names exist. */

import type { EndpointCache } from '#core/cluster/endpoint-cache.ts';
import type { AlertChannel, ClusterConfig } from '#core/config/config.ts';
import { type ClusterNames, unmatchedFilters, unmatchedPatterns } from '#core/domain/unmatched-names.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { knownOrigins } from '#core/lxd/endpoints.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';
import { fetchInstanceNames } from '#core/lxd/read/instances.ts';
import type { DoctorContext } from './context.ts';
import { type Finding, reporterFor } from './finding.ts';
import { raceForMemberList } from './member-list.ts';

const REMEDY = 'correct the name in the configuration, or remove it';

async function readNames(
  cluster: ClusterConfig,
  cache: EndpointCache,
  { timeouts, signal }: DoctorContext,
): Promise<ClusterNames> {
  const { key } = cluster;
  const origins = knownOrigins(cluster, await cache.load(key));
  await using client = createLxdClient(cluster);
  const options = { deadlineMs: timeouts.listMs, signal };
  // Query the servers concurrently, so that a former member does not delay the others by its timeout.
  const race = raceForMemberList(client, options);
  const askIfResponding = async (origin: string): Promise<void> => {
    if ((await fetchServer(client, origin, options)).ok) race.ask(origin);
  };
  void Promise.all(origins.map(askIfResponding)).then(() => race.close());
  const attempt = await race.result;
  // The other checks report why.
  if (attempt === null) return { key, members: null, instances: null };
  const { origin, list } = attempt;
  const instances = await fetchInstanceNames(client, origin, options);
  return {
    key,
    members: list.ok ? list.value.value.map(({ server_name }) => server_name) : null,
    // The list is also empty for a certificate that may not see the instances.
    instances: instances.ok && instances.value.value.length > 0 ? instances.value.value : null,
  };
}

export async function examineNames(
  clusters: readonly ClusterConfig[],
  channels: readonly AlertChannel[],
  cache: EndpointCache,
  tools: DoctorContext,
): Promise<Finding[]> {
  const hasFilters = channels.some(({ members, projects }) => (members ?? projects) !== null);
  const read = await Promise.all(
    clusters
      .filter(({ monitoring }) => hasFilters || monitoring?.watch !== undefined)
      .map(async (cluster) => ({ cluster, names: await readNames(cluster, cache, tools) })),
  );
  if (read.length === 0) return [];
  const all = read.map(({ names }) => names);
  return [
    ...read.flatMap(({ cluster: { name, monitoring }, names }) =>
      unmatchedPatterns(monitoring?.watch, names).map((what) =>
        reporterFor(name, name).warning('names', what, REMEDY),
      ),
    ),
    ...channels
      .flatMap((channel) => unmatchedFilters(channel, all))
      .map((what) => reporterFor('alerts.channels').warning('names', what, REMEDY)),
  ];
}
