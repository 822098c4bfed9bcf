/** Reads what the digest of one cluster is built from. Call within `catchStoreErrors`. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { actorOf } from '#core/domain/activity/operator.ts';
import { SHORT_LIFE_MS } from '#core/domain/activity/short-lived.ts';
import { RANGE_MS } from '#core/domain/chart-range.ts';
import { isDecisive } from '#core/domain/edits/differences.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { haveSameLimit } from '#core/domain/resources/at-limit.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Saturation } from '#core/history/read/breakdown/saturation.ts';
import { listResolvedIncidents, readIncident } from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { type Retirement, isStopped, readRetirements, readTurnover } from '#core/history/read/retirements.ts';
import { dataGapsOf } from '#core/history/read/status-history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Change } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { analysisCacheOf } from '../resilience/analysis-cache.ts';
import { fillingPoolsOf } from '../resilience/rules/findings.ts';
import type { PoolGrowth } from '../resilience/rules/types.ts';
import type { ResilienceFinding } from '../resilience/wire/resilience.ts';
import { eventsOf } from '../review/lead-up/incident-changes.ts';
import { readIncidents } from './incidents.ts';

/** `tabOf` is a member whose Storage tab has the pool. */
export type FillingPool = PoolGrowth & {
  tabOf: string;
  grower?: { name: string; bytes: number; ms: number };
};

/** What was done in the range. `edits` are those of limits and devices. */
type Activity = {
  retirements: Retirement[];
  edits: LifecycleEvent[];
  created: InstanceRef[];
  shortLived: number;
};

export type ClusterFacts = Range &
  Activity & {
    key: string;
    /** The time of the links. It is null for the live pages. */
    atMs: number | null;
    snapshot: ClusterSnapshot;
    pools: FillingPool[];
    findings: readonly ResilienceFinding[];
    saturation: Saturation;
    incidents: IncidentSummary[];
    /** The last one before the range. */
    lastIncident: IncidentSummary | undefined;
    changes: Change[];
    gaps: DataGap[];
  };

export type DigestSources = {
  store: HistoryStore;
  parse: RecordParser;
  now(): number;
  /** Runs a costly read, unless a recent request has run the one with this key. */
  shared<T>(key: readonly unknown[], read: () => Promise<T>): Promise<T>;
};

export type FactsQuery = Range & { atMs: number | null; projects: readonly string[] | null };

const MEMBER_CHANGES = ['member-added', 'member-removed', 'reboot', 'version'] as const;
const MAX_ROWS = 5000;
/** Each reads a week of sizes. */
const MAX_GROWERS = 3;

async function readActivity(cluster: Cluster, range: Range): Promise<Activity> {
  const { history } = cluster;
  const turnover = await readTurnover(history, range, cluster.view().snapshot.recording.firstMs);
  const created = (turnover.atEnd ?? []).filter(({ createdAtMs }) => (createdAtMs ?? 0) >= range.fromMs);
  const createdAtMs = new Map(
    turnover.events.flatMap((event) => {
      const instance = event.action === 'instance-created' ? instanceOf(event) : null;
      return instance ? [[instanceKey(instance), event.atMs] as const] : [];
    }),
  );
  const isSetup = (event: LifecycleEvent): boolean => {
    const instance = instanceOf(event);
    return instance !== null && event.atMs - (createdAtMs.get(instanceKey(instance)) ?? 0) <= SHORT_LIFE_MS;
  };
  const isEdit = (event: LifecycleEvent): boolean =>
    event.edit?.differences.some(isDecisive) === true && !isSetup(event);
  // Some servers name the author only in the operation.
  const times = turnover.events
    .filter((each) => isEdit(each) && actorOf(each) === null)
    .map(({ atMs }) => atMs);
  const around = { fromMs: (times[0] ?? 0) - MINUTE_MS, toMs: (times.at(-1) ?? 0) + MINUTE_MS };
  const operations =
    times.length === 0
      ? []
      : (
          await unwrap(
            history.occurrences({ ...around, kinds: ['operation'], text: 'updating', limit: MAX_ROWS }),
          )
        ).items;
  return {
    retirements: await readRetirements(history, turnover, cluster.monitoring()?.watch),
    edits: eventsOf({ items: [...turnover.items, ...operations], isCut: false }).filter(isEdit),
    // A younger instance may be a job that has not ended yet.
    created: created
      .filter((each) => range.toMs - (each.createdAtMs ?? 0) > SHORT_LIFE_MS)
      .map(({ project, name }) => ({ project, name })),
    shortLived: turnover.shortLived,
  };
}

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

/** Omits the reboot or removal of a member if an incident about that member tells it. */
async function readMemberChanges(
  { store, parse }: DigestSources,
  { history }: Cluster,
  range: Range,
  incidents: readonly IncidentSummary[],
): Promise<Change[]> {
  const { items } = await unwrap(history.changes({ ...range, kinds: MEMBER_CHANGES, limit: MAX_ROWS }));
  const told = new Set<Change>();
  for (const { id, startedAtMs, endedAtMs } of incidents) {
    // A reboot is detected a moment after the member's return.
    const during = items.filter(
      ({ kind, atMs }) =>
        (kind === 'reboot' || kind === 'member-removed') &&
        startedAtMs <= atMs &&
        atMs <= (endedAtMs ?? Infinity) + MINUTE_MS,
    );
    const problems =
      during.length === 0 ? [] : ((await unwrap(readIncident(store, id, parse)))?.problems ?? []);
    const members = new Set(
      // `workload-down` describes the instances of a member, not its reboot.
      problems.flatMap(({ subject, cause }) =>
        subject.kind === 'member' && cause !== 'workload-down' ? subject.name : [],
      ),
    );
    for (const change of during) if (members.has(change.member)) told.add(change);
  }
  return items.filter((change) => !told.has(change));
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
  const activity = await shared([key, atMs, toMs - fromMs], () => readActivity(cluster, range));
  // The shared reads can be older than the list of instances.
  const current = atMs === null ? cluster.members.shownInstances().value : null;
  const stopped = current && new Map(current.filter(isStopped).map((each) => [instanceKey(each), each]));
  const retirements = activity.retirements.flatMap((each) => {
    if (stopped === null || each.verb !== 'stopped') return each;
    const instance = stopped.get(instanceKey(each.instance));
    return instance === undefined ? [] : { ...each, instance };
  });
  const saturation = await shared([key, atMs, 'saturation'], () =>
    unwrap(history.saturation({ atMs: toMs, threads })),
  );
  const instances = new Map(current?.map((each) => [instanceKey(each), each]));
  const atLimit = saturation.atLimit.map((each) =>
    haveSameLimit(each.figure, each.settings, instances.get(instanceKey(each)) ?? each.settings)
      ? each
      : { ...each, state: 'former' as const },
  );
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
    ...activity,
    key,
    atMs,
    snapshot,
    pools,
    findings: analysis.assessment().findings,
    saturation: { ...saturation, atLimit },
    retirements,
    incidents,
    lastIncident,
    changes: projects === null ? await readMemberChanges(sources, cluster, range, incidents) : [],
    gaps: dataGapsOf(await unwrap(store.over(key, ['watch'], fromMs, toMs)), []),
  };
}
