/** Collects the data that a prediction is based on, from the current state or from history. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { PlacementState } from '#core/domain/placement/types.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance, PlacementSettings } from '#core/wire/placement.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { type GrowthRates, readGrowthRates } from './pool-growth.ts';

export type Observation = {
  /** The time that the prediction describes. */
  atMs: number;
  snapshot: ClusterSnapshot;
  /** Null if the instances cannot be read. */
  instances: readonly MonitoredInstance[] | null;
  /** A function, because matching the readings to thousands of instances is not needed for a cached result. */
  usage(): readonly InstanceUsage[];
  pools: PlacementState['pools'];
  settings: PlacementSettings | null;
  configuredHealing: boolean | undefined;
  /** Whether the cluster has healed a member within `HEALING_EVIDENCE_MS`. */
  hasHealed: boolean;
  /** Null if the history could not be read. */
  growth: GrowthRates | null;
};

/** The list from before the certificate lost its access is not used. */
const readable = (
  list: readonly MonitoredInstance[] | null,
  { rings: slowPolls }: ClusterSnapshot,
): Observation['instances'] => (slowPolls.instances.status === 'refused' ? null : list);

/** Lists each pool once. Unlike `snapshot.pools`, it includes pools whose usage is unknown. */
function distinctPools(reported: PlacementState['pools']): PlacementState['pools'] {
  const remoteByName = new Map<string, boolean | null>();
  for (const { name, remote } of reported) remoteByName.set(name, remoteByName.get(name) ?? remote);
  return Array.from(remoteByName, ([name, remote]) => ({ name, remote }));
}

/** An administrator can turn healing off without Rollcall seeing it, so the evidence expires. */
const HEALING_EVIDENCE_MS = 30 * DAY_MS;

/** A history that cannot be read has no evidence. */
export async function readHasHealed({ history }: Pick<Cluster, 'history'>, atMs: number): Promise<boolean> {
  const page = await history.changes({
    fromMs: atMs - HEALING_EVIDENCE_MS,
    toMs: atMs,
    kinds: ['healing'],
    limit: 1,
  });
  return page.ok && page.value.items.length > 0;
}

/** The history is read rarely, so the latest changes are searched for a healing too. */
export function observeLive(
  cluster: Pick<Cluster, 'view' | 'members' | 'monitoring'>,
  { growth, hasHealed }: Pick<Observation, 'growth' | 'hasHealed'>,
  nowMs: number,
): Observation {
  const { snapshot, changes } = cluster.view();
  const { instances, shownInstances, usage, placementSettings, detail } = cluster.members;
  return {
    atMs: nowMs,
    snapshot,
    instances: readable(instances.list() ?? shownInstances().value, snapshot),
    usage: () => usage.readings(usage.freshMembers(nowMs), nowMs),
    pools: distinctPools(
      snapshot.members.flatMap(({ server_name }) => detail(server_name)?.pools.value ?? []),
    ),
    settings: placementSettings(),
    configuredHealing: cluster.monitoring()?.healing,
    hasHealed:
      hasHealed || changes.some(({ kind, atMs }) => kind === 'healing' && nowMs - atMs < HEALING_EVIDENCE_MS),
    growth,
  };
}

export async function observePast(
  { history }: Cluster,
  atMs: number,
): Promise<Result<Observation, StoreFailure>> {
  const [view, usage, placement] = await Promise.all([
    history.view(atMs),
    history.usage(atMs),
    history.placement(atMs),
  ]);
  if (!view.ok) return view;
  if (!usage.ok) return usage;
  if (!placement.ok) return placement;
  const { instances, settings, pools } = placement.value;
  const { snapshot } = view.value.view;
  const growth = await readGrowthRates(history, snapshot, atMs);
  if (!growth.ok) return growth;
  // The status of the list also reports rows that could not be parsed.
  const slowPolls = { ...snapshot.rings, instances: { ...snapshot.rings.instances, ...instances.part } };
  return ok({
    atMs,
    snapshot: { ...snapshot, rings: slowPolls },
    instances: readable(instances.value, snapshot),
    usage: () => usage.value.value ?? [],
    pools: distinctPools(pools),
    settings,
    configuredHealing: settings?.configuredHealing,
    hasHealed: await readHasHealed({ history }, atMs),
    growth: growth.value,
  });
}
