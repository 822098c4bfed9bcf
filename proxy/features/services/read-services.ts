/**
 * Fetches a cluster's links, placement groups, replicators and rebalancing settings, where the server
 * supports them.
 */

import { z } from 'zod';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { ReplicatorList } from '#core/cluster/state/replicators.ts';
import { isLimitedToProjects } from '#core/domain/access/grant.ts';
import { hasRunTimes, isOverdue } from '#core/domain/instances/replicator.ts';
import { parseEnvelope } from '#core/lxd/envelope.ts';
import { stringMap, strings, text } from '#core/lxd/read/read.ts';
import { type Result } from '#core/util/result.ts';
import type { ClusterLink, PlacementGroup, Rebalancing, Replicator, Services } from '#core/wire/services.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { policyViolation, instancesIn } from './placement.ts';

const LINKS = '/1.0/cluster/links';
const Link = z.object({ name: z.string(), description: text(), type: text() });
const LinkState = z.object({
  cluster_link_members: z.array(z.object({ address: text(), status: text('Unknown') })).nullish(),
});
const Group = z.object({ name: z.string(), project: text('default'), config: stringMap, used_by: strings });
const ServerConfig = z.object({ config: stringMap });

type Part<T> = { state: 'ok' | 'refused' | 'unsupported' | 'failed'; value: T[] };
type Read = <T>(path: string, schema: z.core.$ZodType<T>) => Promise<Result<T, Failure>>;

export async function readServices(cluster: Cluster, nowMs: number): Promise<Services> {
  const { snapshot } = cluster.view();
  const extensions = new Set(
    snapshot.members.flatMap(
      ({ server_name: name }) => cluster.members.detail(name)?.server.value?.api_extensions ?? [],
    ),
  );
  const { product, serverVersion } = snapshot.cluster;
  // Placement groups were added during the LXD 6 series. Earlier releases return 404.
  const isNewLxd = product === 'lxd' && Number.parseInt(serverVersion ?? '', 10) >= 6;
  const isRestricted =
    isLimitedToProjects(snapshot.trust.grant) || snapshot.rings.instances.status === 'refused';
  const read: Read = async (path, schema) => {
    const response = await cluster.get(path);
    if (!response.ok) return response;
    const { body, status } = response.value;
    return parseEnvelope(body.toString('utf8'), status, schema, `GET ${path}`);
  };
  /** A restricted client receives an empty list instead of an error, so report that as denied. */
  const list = async <T, Item>(
    path: string,
    schema: z.core.$ZodType<T>,
    toItem: (one: T) => Item | Promise<Item>,
  ): Promise<Part<Item>> => {
    const result = await read(path, z.array(schema).nullish());
    if (!result.ok) return { state: stateOf(result.error), value: [] };
    const value = await Promise.all((result.value ?? []).map(toItem));
    return { state: value.length === 0 && isRestricted ? 'refused' : 'ok', value };
  };
  const ifSupported = <T>(isSupported: boolean, load: () => Promise<Part<T>>): Promise<Part<T>> =>
    isSupported ? load() : Promise.resolve({ state: 'unsupported', value: [] });
  const ifExtension = <T>(extension: string, load: () => Promise<Part<T>>): Promise<Part<T>> =>
    ifSupported(extensions.has(extension), load);
  const instances = cluster.members.allInstances().value ?? [];

  const [links, placementGroups, rebalancing] = await Promise.all([
    ifExtension('cluster_links', () =>
      list(`${LINKS}?recursion=1`, Link, async (link): Promise<ClusterLink> => {
        const state = await read(`${LINKS}/${encodeURIComponent(link.name)}/state`, LinkState);
        return { ...link, members: state.ok ? (state.value.cluster_link_members ?? []) : [] };
      }),
    ),
    ifSupported(isNewLxd, () =>
      list(
        '/1.0/placement-groups?recursion=1&all-projects=true',
        Group,
        ({ name, project, config, used_by }): PlacementGroup => {
          const policy = config['policy'] ?? '';
          const inGroup = instancesIn(used_by, instances);
          const broken = policyViolation(policy, inGroup, snapshot.members.length);
          return { name, project, policy, rigor: config['rigor'] ?? '', instances: used_by.length, broken };
        },
      ),
    ),
    ifExtension('cluster_rebalance', async (): Promise<Part<Rebalancing>> => {
      // The server returns its configuration only to clients with write access.
      if (snapshot.trust.grant?.kind !== 'unrestricted') return { state: 'refused', value: [] };
      const server = await read('/1.0', ServerConfig);
      if (!server.ok) return { state: stateOf(server.error), value: [] };
      const numberOf = (key: string, fallback: number): number =>
        Number(server.value.config[`cluster.rebalance.${key}`] ?? fallback);
      const everyMin = numberOf('interval', 0);
      return {
        state: 'ok',
        value: everyMin > 0 ? [{ everyMin, thresholdPercent: numberOf('threshold', 20) }] : [],
      };
    }),
  ]);
  const replicators = describeReplicators(cluster.members.replicators.list, isRestricted, nowMs);
  return { nowMs, links, placementGroups, replicators, rebalancing };
}

function describeReplicators(
  { state, value }: ReplicatorList,
  isRestricted: boolean,
  nowMs: number,
): Part<Replicator> {
  if (state !== 'ok') return { state: state === 'pending' ? 'failed' : state, value: [] };
  return {
    state: value.length === 0 && isRestricted ? 'refused' : 'ok',
    value: value.map((each) => {
      const { name, project, link, schedule, lastRunAtMs, lastRunStatus } = each;
      return {
        name,
        project,
        link,
        schedule,
        lastRunAtMs,
        lastRunStatus,
        overdue: isOverdue(each, nowMs),
        ...(schedule !== '' && !hasRunTimes(schedule) && { unmonitored: true }),
      };
    }),
  };
}

function stateOf({ kind }: Failure): 'refused' | 'unsupported' | 'failed' {
  if (kind === 'forbidden') return 'refused';
  return kind === 'not-found' || kind === 'not-implemented' ? 'unsupported' : 'failed';
}
