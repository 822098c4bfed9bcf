/**
 * Pure functions that rebuild snapshots and member details from stored history records and metric samples.
 */

import { isSnapshotCurrent } from '#core/domain/freshness.ts';
import { compareProblems } from '#core/domain/instances/instance-problems.ts';
import { compareInstances } from '#core/domain/instances/instance.ts';
import { poolMetricsOf, poolTotals } from '#core/domain/resources/pools.ts';
import { isValidUsage } from '#core/domain/resources/usage.ts';
import type { HardwareResponse, InstancesResponse, MemberDetail, MemberPool } from '#core/wire/detail.ts';
import type { Recording } from '#core/wire/history-point.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { Operation } from '#core/wire/operation.ts';
import type {
  ClusterSnapshot,
  Member,
  PartState,
  Probe,
  SlowPollState,
  SlowPolls,
} from '#core/wire/snapshot.ts';
import type { FrameFact } from '../stored/cluster.ts';
import type { CountsFact, HostFact, MemberFact, PoolsFact } from '../stored/member.ts';
import type { ObservedTime, StoredPart, StoredSlowPoll } from '../stored/part.ts';
import type { DecodedFacts } from './decode.ts';
import { type Readings, roundToStored, roundOrNull } from './readings.ts';

/**
 * `seenMs` is the time of the last observation: `atMs` itself, or the last one before the data gap that contains it.
 */
export type PastTime = { atMs: number; seenMs: number };

const observedAt = (observed: ObservedTime, { seenMs }: PastTime): number | null =>
  observed === 'fresh' ? seenMs : observed;

const partAt = ({ status, failure, failingSinceMs, observed }: StoredPart, time: PastTime): PartState => ({
  status,
  failure,
  observedAtMs: observedAt(observed, time),
  failingSinceMs,
});

const slowPollAt = (poll: StoredSlowPoll, time: PastTime): SlowPollState => ({
  ...partAt(poll, time),
  everyMs: poll.everyMs,
});

const NEVER_OBSERVED: StoredPart = { status: 'pending', failure: null, failingSinceMs: null, observed: null };

const UNREADABLE: StoredPart = {
  status: 'failed',
  failure: { kind: 'garbage', message: 'the recorded data cannot be read by this version of Rollcall' },
  failingSinceMs: null,
  observed: null,
};

const missingPart = (kind: string, { unreadable }: Pick<DecodedFacts, 'unreadable'>): StoredPart =>
  unreadable.some((row) => row.kind === kind) ? UNREADABLE : NEVER_OBSERVED;

const slowPollsAt = (facts: Pick<DecodedFacts, 'slowPolls' | 'unreadable'>, time: PastTime): SlowPolls => {
  const missing: StoredSlowPoll = { ...missingPart('rings', facts), everyMs: 0 };
  const poll = (name: keyof SlowPolls): SlowPollState => slowPollAt(facts.slowPolls?.[name] ?? missing, time);
  return {
    state: poll('state'),
    resources: poll('resources'),
    pools: poll('pools'),
    instances: poll('instances'),
    operations: poll('operations'),
    warnings: poll('warnings'),
    events: poll('events'),
  };
};

function probeAt(
  { observed, database, ...probe }: MemberFact['probe'],
  latencyMs: number | null,
  time: PastTime,
): Probe {
  const observedAtMs = observedAt(observed, time);
  return {
    ...probe,
    ...(database && { database: { ...database, observedAtMs: observedAtMs ?? database.since.atMs } }),
    latencyMs:
      probe.state === 'answering' && observed === 'fresh' ? roundToStored('latency', latencyMs) : null,
    observedAtMs,
  };
}

function memberPools(member: string, fact: PoolsFact | undefined, readings: Readings): MemberPool[] | null {
  return (
    fact?.value?.map(({ totalBytes, last, ...pool }) => {
      const used = plausibleUsage(
        last?.usedBytes ?? roundOrNull(readings.pool(member, pool.name)),
        totalBytes,
      );
      const space = used === null || totalBytes === null ? null : { used, total: totalBytes };
      return { ...pool, space, ...(last && { lastReadAtMs: last.atMs }) };
    }) ?? null
  );
}

/** Usage may slightly exceed the stored total, because a total is updated only when it changes by 0.1%. */
const TOTAL_TOLERANCE = 1.001;

/** Returns null for an impossible usage value. */
const plausibleUsage = (used: number | null, total: number | null): number | null =>
  used !== null && total !== null && isValidUsage({ used, total: total * TOTAL_TOLERANCE }) ? used : null;

const loadAt = (member: string, readings: Readings): MemberMetrics['load'] => {
  const over = (metric: 'load1' | 'load5' | 'load15') => roundToStored(metric, readings.of(member, metric));
  const [one, five, fifteen] = [over('load1'), over('load5'), over('load15')];
  return one === null || five === null || fifteen === null ? null : [one, five, fifteen];
};

type MemberInputs = { name: string; facts: DecodedFacts; readings: Readings; time: PastTime };

export function vitalsAt(
  { name, facts, readings, time }: MemberInputs,
  pools: MemberPool[] | null,
): MemberMetrics {
  const host = facts.hosts.get(name);
  const poolPart = facts.pools.get(name)?.part;
  const sysinfo = host?.sysinfo ?? null;
  const observedTimes = {
    stateAtMs: host === undefined ? null : observedAt(host.state.observed, time),
    resourcesAtMs: host === undefined ? null : observedAt(host.resources.observed, time),
    poolsAtMs: poolPart === undefined ? null : observedAt(poolPart.observed, time),
  };
  const totalBytes = host?.memoryBytes ?? null;
  return {
    ...observedTimes,
    load: loadAt(name, readings),
    uptimeS: host === undefined || sysinfo === null ? null : uptimeAt(sysinfo, host.state, time),
    cpuThreads: host?.cpuThreads ?? null,
    memory:
      totalBytes === null
        ? null
        : {
            totalBytes,
            usedBytes: plausibleUsage(roundOrNull(readings.of(name, 'memoryUsed')), totalBytes),
            freeBytes: roundOrNull(readings.of(name, 'memoryFree')),
            ...(host?.guestRam && { guestRam: host.guestRam }),
            ...(host?.hugePages && { hugePages: host.hugePages }),
          },
    ...poolMetricsOf(
      (pools ?? []).flatMap(({ name: pool, space, lastReadAtMs }) =>
        space === null || lastReadAtMs !== undefined
          ? []
          : [{ name: pool, usedBytes: space.used, totalBytes: space.total }],
      ),
    ),
    ...splitCounts(facts.counts.get(name)),
  };
}

function splitCounts(fact: CountsFact | undefined): Pick<MemberMetrics, 'instances' | 'rootPools'> {
  if (fact === undefined) return { instances: null };
  const { rootPools, ...instances } = fact;
  return { instances, ...(rootPools && { rootPools }) };
}

/** The uptime when the member state was last fetched. */
const uptimeAt = ({ bootAtMs }: { bootAtMs: number }, { observed }: StoredPart, time: PastTime): number =>
  Math.max(0, Math.round(((observedAt(observed, time) ?? time.seenMs) - bootAtMs) / 1000));

export function snapshotAt(
  frame: FrameFact,
  facts: DecodedFacts,
  readings: Readings,
  operations: Operation[],
  recording: Recording,
  time: PastTime,
): ClusterSnapshot {
  const { order, parts, ...rest } = frame;
  const listed = order.flatMap((name) => {
    const fact = facts.members.get(name);
    return fact === undefined ? [] : [{ fact, pools: memberPools(name, facts.pools.get(name), readings) }];
  });
  // A missing member may have been unhealthy, so an incomplete list is marked as failed.
  const list = listed.length < order.length ? UNREADABLE : parts.members;
  const members = listed.map(({ fact, pools }): Member => {
    const name = fact.server_name;
    const probe = probeAt(fact.probe, readings.of(name, 'latency'), time);
    return { ...fact, probe, vitals: vitalsAt({ name, facts, readings, time }, pools) };
  });
  const lastSeen = { observedAtMs: time.seenMs, rollCallIntervalMs: frame.rollCallIntervalMs };
  // In a data gap, the records expire as they did live. An incomplete set of them could read as healthy.
  const hasProblems =
    isSnapshotCurrent(lastSeen, partAt(list, time), time.atMs) &&
    list !== UNREADABLE &&
    missingPart('problem', facts) !== UNREADABLE;
  return {
    ...rest,
    ...(hasProblems && { problems: facts.problems }),
    observedAtMs: time.atMs,
    parts: {
      server: partAt(parts.server, time),
      cluster: partAt(parts.cluster, time),
      members: partAt(list, time),
      groups: partAt(parts.groups, time),
    },
    rings: slowPollsAt(facts, time),
    pools: poolTotals(listed.map(({ pools }) => pools)),
    recording,
    members,
    operations,
    warnings: facts.warnings.toSorted(worstFirst),
    ...(facts.instanceProblems.length > 0 && {
      instanceProblems: facts.instanceProblems.toSorted(compareProblems),
    }),
  };
}

const SEVERITIES: readonly string[] = ['low', 'moderate', 'high'];
const worstFirst = (a: ClusterSnapshot['warnings'][number], b: ClusterSnapshot['warnings'][number]): number =>
  SEVERITIES.indexOf(b.severity) - SEVERITIES.indexOf(a.severity) ||
  (b.lastSeenAtMs ?? 0) - (a.lastSeenAtMs ?? 0) ||
  a.uuid.localeCompare(b.uuid);

/**
 * Returns the member's details at a past time. A value is null if any of its metrics has no recent sample.
 * `facts` must contain only this member's records.
 */
export function detailAt(
  member: string,
  facts: DecodedFacts,
  readings: Readings,
  time: PastTime,
): MemberDetail {
  const [server, host, pools] = [facts.servers.get(member), facts.hosts.get(member), facts.pools.get(member)];
  const value = memberPools(member, pools, readings);
  return {
    server_name: member,
    server: {
      part: partAt(server?.part ?? missingPart('server', facts), time),
      value: server?.value ?? null,
    },
    state: {
      part: partAt(host?.state ?? missingPart('host', facts), time),
      value: stateAt(member, host, value, readings, time),
    },
    pools: { part: partAt(pools?.part ?? missingPart('pools', facts), time), value },
  };
}

function stateAt(
  member: string,
  host: HostFact | undefined,
  pools: MemberPool[] | null,
  readings: Readings,
  time: PastTime,
): MemberDetail['state']['value'] {
  const load = loadAt(member, readings);
  const free = roundOrNull(readings.of(member, 'memoryFree'));
  const processes = roundOrNull(readings.of(member, 'processes'));
  if (host === undefined || host.sysinfo === null || load === null || free === null || processes === null)
    return null;
  const { bootAtMs, ...sysinfo } = host.sysinfo;
  return {
    sysinfo: {
      ...sysinfo,
      uptime: uptimeAt({ bootAtMs }, host.state, time),
      load_averages: load,
      free_ram: free,
      processes,
    },
    storage_pools: Object.fromEntries(
      (pools ?? []).flatMap(({ name, space, inodes }) => (space === null ? [] : [[name, { space, inodes }]])),
    ),
  };
}

/** `facts` must contain only this member's history records. */
export function hardwareAt(
  member: string,
  facts: DecodedFacts,
  readings: Readings,
  time: PastTime,
): HardwareResponse {
  const fact = facts.hardware.get(member);
  const value = fact?.value ?? null;
  const used = plausibleUsage(roundOrNull(readings.of(member, 'memoryUsed')), value?.memory?.total ?? null);
  return {
    part: partAt(fact?.part ?? missingPart('hardware', facts), time),
    value: value === null || value.memory === null ? value : { ...value, memory: { ...value.memory, used } },
  };
}

/**
 * Returns the instances at a past time, for one member or all members. The list is null if no instance counts
 * are stored, because then it had not been fetched.
 */
export function instancesAt(facts: DecodedFacts, time: PastTime): InstancesResponse {
  const value = facts.counts.size > 0 ? facts.instances.toSorted(compareInstances) : null;
  const isComplete = facts.unreadable.every(({ kind }) => kind === 'member');
  const part = isComplete ? (facts.slowPolls?.instances ?? NEVER_OBSERVED) : UNREADABLE;
  return { part: partAt(part, time), value };
}
