/** Pure functions that rebuild snapshots and member details from stored facts and samples. */
import type { HardwareAnswer, InstancesAnswer, MemberDetail, MemberPool } from '../wire/detail.ts';
import type { Recording } from '../wire/moment.ts';
import type { Operation } from '../wire/operation.ts';
import { compareInstances } from '../domain/instance.ts';
import { fullestOf, poolTotals } from '../domain/pools.ts';
import type { ClusterSnapshot, Member, PartState, Probe, RingState, Rings } from '../wire/snapshot.ts';
import type { Vitals } from '../wire/vitals.ts';
import { isPossibleUse } from '../domain/vitals.ts';
import type { Held } from './decode.ts';
import { type Readings, kept, whole } from './readings.ts';
import type { FrameFact } from './stored/cluster.ts';
import type { HostFact, MemberFact, PoolsFact } from './stored/member.ts';
import type { Dated, SteadyPart, SteadyRing } from './stored/part.ts';

/**
 * `seenMs` is the time of the last observation: `atMs` itself, or the start of the data gap that contains it.
 */
export type Then = { atMs: number; seenMs: number };

const observedAt = (observed: Dated, { seenMs }: Then): number | null =>
  observed === 'fresh' ? seenMs : observed;

const partAt = ({ status, failure, failingSinceMs, observed }: SteadyPart, then: Then): PartState => ({
  status,
  failure,
  observedAtMs: observedAt(observed, then),
  failingSinceMs,
});

const ringAt = (ring: SteadyRing, then: Then): RingState => ({
  ...partAt(ring, then),
  everyMs: ring.everyMs,
});

const NEVER: SteadyPart = { status: 'pending', failure: null, failingSinceMs: null, observed: null };

const UNREADABLE: SteadyPart = {
  status: 'failed',
  failure: { kind: 'garbage', message: 'the recorded data cannot be read by this version of Rollcall' },
  failingSinceMs: null,
  observed: null,
};

const partWithout = (kind: string, { unreadable }: Pick<Held, 'unreadable'>): SteadyPart =>
  unreadable.some((row) => row.kind === kind) ? UNREADABLE : NEVER;

const ringsAt = (held: Pick<Held, 'rings' | 'unreadable'>, then: Then): Rings => {
  const without: SteadyRing = { ...partWithout('rings', held), everyMs: 0 };
  const ring = (name: keyof Rings): RingState => ringAt(held.rings?.[name] ?? without, then);
  return {
    state: ring('state'),
    resources: ring('resources'),
    pools: ring('pools'),
    instances: ring('instances'),
    operations: ring('operations'),
    warnings: ring('warnings'),
    events: ring('events'),
  };
};

function probeAt({ observed, ...probe }: MemberFact['probe'], latencyMs: number | null, then: Then): Probe {
  return {
    ...probe,
    latencyMs: probe.state === 'answering' && observed === 'fresh' ? kept('latency', latencyMs) : null,
    observedAtMs: observedAt(observed, then),
  };
}

function memberPools(member: string, fact: PoolsFact | undefined, readings: Readings): MemberPool[] | null {
  return (
    fact?.value?.map(({ totalBytes, ...pool }) => {
      const used = possibleThen(whole(readings.pool(member, pool.name)), totalBytes);
      const space = used === null || totalBytes === null ? null : { used, total: totalBytes };
      return { ...pool, space };
    }) ?? null
  );
}

/** A stored total is updated only when it changes by 0.1%. */
const TOTAL_TOLERANCE = 1.001;

/** Returns null for an impossible usage value, which older history may contain. */
const possibleThen = (used: number | null, total: number | null): number | null =>
  used !== null && total !== null && isPossibleUse({ used, total: total * TOTAL_TOLERANCE }) ? used : null;

const loadAt = (member: string, readings: Readings): Vitals['load'] => {
  const over = (metric: 'load1' | 'load5' | 'load15') => kept(metric, readings.of(member, metric));
  const [one, five, fifteen] = [over('load1'), over('load5'), over('load15')];
  return one === null || five === null || fifteen === null ? null : [one, five, fifteen];
};

type Of = { name: string; held: Held; readings: Readings; moment: Then };

function vitalsAt({ name, held, readings, moment: then }: Of, pools: MemberPool[] | null): Vitals {
  const host = held.hosts.get(name);
  const poolPart = held.pools.get(name)?.part;
  const sysinfo = host?.sysinfo ?? null;
  const known = {
    stateAtMs: host === undefined ? null : observedAt(host.state.observed, then),
    resourcesAtMs: host === undefined ? null : observedAt(host.resources.observed, then),
    poolsAtMs: poolPart === undefined ? null : observedAt(poolPart.observed, then),
  };
  const totalBytes = host?.memoryBytes ?? null;
  return {
    ...known,
    load: loadAt(name, readings),
    uptimeS: host === undefined || sysinfo === null ? null : uptimeAt(sysinfo, host.state, then),
    cpuThreads: host?.cpuThreads ?? null,
    memory:
      totalBytes === null
        ? null
        : {
            totalBytes,
            usedBytes: possibleThen(whole(readings.of(name, 'memoryUsed')), totalBytes),
            freeBytes: whole(readings.of(name, 'memoryFree')),
          },
    fullestPool: fullestOf(
      (pools ?? []).flatMap(({ name: pool, space }) =>
        space === null ? [] : [{ name: pool, usedBytes: space.used, totalBytes: space.total }],
      ),
    ),
    instances: held.counts.get(name) ?? null,
  };
}

/** The uptime when the member state was last fetched. */
const uptimeAt = ({ bootAtMs }: { bootAtMs: number }, { observed }: SteadyPart, then: Then): number =>
  Math.max(0, Math.round(((observedAt(observed, then) ?? then.seenMs) - bootAtMs) / 1000));

export function snapshotAt(
  frame: FrameFact,
  held: Held,
  readings: Readings,
  operations: Operation[],
  recording: Recording,
  then: Then,
): ClusterSnapshot {
  const { order, parts, ...rest } = frame;
  const listed = order.flatMap((name) => {
    const fact = held.members.get(name);
    return fact === undefined ? [] : [{ fact, pools: memberPools(name, held.pools.get(name), readings) }];
  });
  // A missing member may have been unhealthy, so an incomplete list is marked as failed.
  const list = listed.length < order.length ? UNREADABLE : parts.members;
  const members = listed.map(({ fact, pools }): Member => {
    const name = fact.server_name;
    const probe = probeAt(fact.probe, readings.of(name, 'latency'), then);
    return { ...fact, probe, vitals: vitalsAt({ name, held, readings, moment: then }, pools) };
  });
  return {
    ...rest,
    observedAtMs: then.atMs,
    parts: {
      server: partAt(parts.server, then),
      cluster: partAt(parts.cluster, then),
      members: partAt(list, then),
      groups: partAt(parts.groups, then),
    },
    rings: ringsAt(held, then),
    pools: poolTotals(listed.map(({ pools }) => pools)),
    recording,
    members,
    operations,
    warnings: held.warnings.toSorted(worstFirst),
  };
}

const SEVERITIES: readonly string[] = ['low', 'moderate', 'high'];
const worstFirst = (a: ClusterSnapshot['warnings'][number], b: ClusterSnapshot['warnings'][number]): number =>
  SEVERITIES.indexOf(b.severity) - SEVERITIES.indexOf(a.severity) ||
  (b.lastSeenAtMs ?? 0) - (a.lastSeenAtMs ?? 0) ||
  a.uuid.localeCompare(b.uuid);

/** A value is null if any of its metrics has no recent sample. `facts` must contain only this member. */
export function detailAt(member: string, held: Held, readings: Readings, then: Then): MemberDetail {
  const [server, host, pools] = [held.servers.get(member), held.hosts.get(member), held.pools.get(member)];
  const value = memberPools(member, pools, readings);
  return {
    server_name: member,
    server: { part: partAt(server?.part ?? partWithout('server', held), then), value: server?.value ?? null },
    state: {
      part: partAt(host?.state ?? partWithout('host', held), then),
      value: stateAt(member, host, value, readings, then),
    },
    pools: { part: partAt(pools?.part ?? partWithout('pools', held), then), value },
  };
}

function stateAt(
  member: string,
  host: HostFact | undefined,
  pools: MemberPool[] | null,
  readings: Readings,
  then: Then,
): MemberDetail['state']['value'] {
  const load = loadAt(member, readings);
  const free = whole(readings.of(member, 'memoryFree'));
  const processes = whole(readings.of(member, 'processes'));
  if (host === undefined || host.sysinfo === null || load === null || free === null || processes === null)
    return null;
  const { bootAtMs, ...sysinfo } = host.sysinfo;
  return {
    sysinfo: {
      ...sysinfo,
      uptime: uptimeAt({ bootAtMs }, host.state, then),
      load_averages: load,
      free_ram: free,
      processes,
    },
    storage_pools: Object.fromEntries(
      (pools ?? []).flatMap(({ name, space, inodes }) => (space === null ? [] : [[name, { space, inodes }]])),
    ),
  };
}

/** `facts` must contain only this member. */
export function hardwareAt(member: string, held: Held, readings: Readings, then: Then): HardwareAnswer {
  const fact = held.hardware.get(member);
  const value = fact?.value ?? null;
  const used = possibleThen(whole(readings.of(member, 'memoryUsed')), value?.memory?.total ?? null);
  return {
    part: partAt(fact?.part ?? partWithout('hardware', held), then),
    value: value === null || value.memory === null ? value : { ...value, memory: { ...value.memory, used } },
  };
}

/**
 * `facts` contains one member or all members. The presence of counts shows whether an instance list had been
 * fetched.
 */
export function instancesAt(held: Held, then: Then): InstancesAnswer {
  const value = held.counts.size > 0 ? held.instances.toSorted(compareInstances) : null;
  const isWhole = held.unreadable.every(({ kind }) => kind === 'member');
  const part = isWhole ? (held.rings?.instances ?? NEVER) : UNREADABLE;
  return { part: partAt(part, then), value };
}
