/** Reads what the digest of one cluster is built from. Call within `catchStoreErrors`. */

import { type ClusterActivity, readClusterActivity } from '#core/cluster/activity.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import { RANGE_MS } from '#core/domain/chart-range.ts';
import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import type { WatchRules } from '#core/domain/instances/instance-watch.ts';
import { haveSameLimit } from '#core/domain/resources/at-limit.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import type { Saturation } from '#core/history/read/breakdown/saturation.ts';
import { listResolvedIncidents } from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { analysisCacheOf } from '../resilience/analysis-cache.ts';
import { fillingPoolsOf } from '../resilience/rules/findings.ts';
import type { PoolGrowth } from '../resilience/rules/types.ts';
import type { ResilienceFinding } from '../resilience/wire/resilience.ts';
import { readIncidents } from './incidents.ts';

/** `tabOf` is a member whose Storage tab has the pool. */
export type FillingPool = PoolGrowth & {
  tabOf: string;
  grower?: { name: string; bytes: number; ms: number };
};

export type DayOfSaturation = Pick<Saturation, 'atLimit' | 'overloads'> & { toMs: number };

export type ClusterFacts = Range & {
  key: string;
  /** The time of the links. It is null for the live pages. */
  atMs: number | null;
  snapshot: ClusterSnapshot;
  pools: FillingPool[];
  findings: readonly ResilienceFinding[];
  saturation: Saturation;
  /** The days of the range before its last, newest first, if they were requested. */
  earlierDays: DayOfSaturation[];
  activity: ClusterActivity;
  watch: WatchRules | undefined;
  /** The codes of the checks that are turned off. */
  ignored: readonly string[];
  incidents: IncidentSummary[];
  /** The last one before the range. */
  lastIncident: IncidentSummary | undefined;
};

export type DigestSources = {
  store: HistoryStore;
  parse: RecordParser;
  now(): number;
  /** Runs a costly read, unless a recent request has run the one with this key. */
  shared<T>(key: readonly unknown[], read: () => Promise<T>): Promise<T>;
};

export type FactsQuery = Range & {
  atMs: number | null;
  projects: readonly string[] | null;
  coversAllDays: boolean;
};

/** Each reads a week of sizes. */
const MAX_GROWERS = 3;

/** Uses the Storage tab's week, so that both name the same instance with the same growth. */
async function readGrower(
  { history }: Cluster,
  { pool, tabOf }: FillingPool,
  toMs: number,
): Promise<FillingPool['grower']> {
  const breakdown = await unwrap(history.storageBreakdown({ member: tabOf, range: 'week', atMs: toMs }));
  const found = breakdown?.pools.find(({ name }) => name === pool);
  const [instance, volume] = [found?.instances, found?.volumes].map((all) =>
    all?.find(({ grewMost }) => grewMost),
  );
  const holder = instance ?? volume;
  if (!breakdown || !holder?.growthBytes || holder.growthBytes < 0) return undefined;
  const firstMs = breakdown.fromMs + holder.sizes.findIndex((bytes) => bytes !== null) * breakdown.stepMs;
  return {
    name: `${instance ? '' : 'Volume '}${qualifiedName(holder)}`,
    bytes: holder.growthBytes,
    ms: firstMs === breakdown.fromMs ? RANGE_MS.week : toMs - firstMs,
  };
}

export async function readClusterFacts(
  sources: DigestSources,
  cluster: Cluster,
  query: FactsQuery,
): Promise<ClusterFacts> {
  const { store, parse, shared } = sources;
  const { key, history } = cluster;
  const { fromMs, toMs, atMs, projects } = query;
  const range = { fromMs, toMs };
  const cache = analysisCacheOf(cluster, sources.now);
  const { snapshot } = atMs === null ? cluster.view() : (await unwrap(history.view(atMs))).view;
  const { analysis } = atMs === null ? await cache.live() : await unwrap(cache.past(atMs));
  const pools: FillingPool[] = [];
  for (const growth of fillingPoolsOf(analysis.input?.poolGrowth ?? [])) {
    const reporter = snapshot.members.find(({ vitals }) =>
      poolSpacesOf(vitals).some(({ name }) => name === growth.pool),
    );
    const pool = { ...growth, tabOf: growth.member ?? reporter?.server_name ?? '' };
    const grower =
      pools.length < MAX_GROWERS &&
      (await shared([key, atMs, 'grower', pool.tabOf, pool.pool], () => readGrower(cluster, pool, toMs)));
    pools.push({ ...pool, ...(grower && { grower }) });
  }
  const threads = new Map(
    snapshot.members.flatMap(({ server_name, vitals }) =>
      vitals.cpuThreads ? [[server_name, vitals.cpuThreads] as const] : [],
    ),
  );
  // The shared reads can be older than the list of instances.
  const current = atMs === null ? cluster.members.shownInstances().value : null;
  const saturation = await shared([key, atMs, 'saturation'], () =>
    unwrap(history.saturation({ atMs: toMs, threads })),
  );
  const instances = new Map(current?.map((each) => [instanceKey(each), each]));
  const atLimit = saturation.atLimit.map((each) =>
    haveSameLimit(each.figure, each.settings, instances.get(instanceKey(each)) ?? each.settings)
      ? each
      : { ...each, state: 'former' as const },
  );
  const earlierDays: DayOfSaturation[] = [];
  // A daily digest can be an hour longer than a day.
  const firstMs = Math.max(fromMs, snapshot.recording.firstMs ?? toMs) + HOUR_MS;
  for (let endMs = toMs - DAY_MS; query.coversAllDays && endMs > firstMs; endMs -= DAY_MS) {
    const day = await shared([key, endMs, 'saturation'], () =>
      unwrap(history.saturation({ atMs: endMs, threads })),
    );
    earlierDays.push({ ...day, toMs: endMs });
  }
  const incidents = await readIncidents(sources, cluster, query);
  const earlier = { clusters: [key], severities: [], fromMs: undefined, toMs: fromMs };
  // At a past time, the first of these can still be open.
  const resolved =
    projects === null
      ? await unwrap(listResolvedIncidents(store, earlier, { afterId: undefined, limit: 2 }, parse))
      : [];
  const lastIncident = resolved.find(({ endedAtMs }) => endedAtMs !== null && endedAtMs <= toMs);
  return {
    ...range,
    key,
    atMs,
    snapshot,
    pools,
    findings: analysis.assessment().findings,
    saturation: { ...saturation, atLimit },
    earlierDays,
    activity: await readClusterActivity(cluster, { fromMs, toMs: toMs + 1, atMs }),
    watch: cluster.monitoring()?.watch,
    ignored: cluster.monitoring()?.ignore ?? [],
    incidents,
    lastIncident,
  };
}
