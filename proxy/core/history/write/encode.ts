/**
 * Pure functions that convert snapshots and member details to history records. Each reuses the values of the
 * previous record where the change is insignificant, so that fewer records are written.
 */

import { areGroupsFresh, isFresh, isProbeFresh, isReadingFresh } from '#core/domain/freshness.ts';
import {
  isPartitioned,
  isWaiting,
  reportedStatusOf,
  probeStatusOf,
} from '#core/domain/members/member-status.ts';
import type { HardwareResponse, MemberDetail } from '#core/wire/detail.ts';
import type { Hardware } from '#core/wire/hardware.ts';
import type {
  ClusterSnapshot,
  Member,
  PartState,
  SlowPollState,
  SlowPolls,
  SnapshotFrame,
} from '#core/wire/snapshot.ts';
import type { Warning } from '#core/wire/warning.ts';
import type { FrameFact, SlowPollsFact } from '../stored/cluster.ts';
import type { HardwareFact } from '../stored/hardware.ts';
import type { MemberLane } from '../stored/lanes.ts';
import type { HostFact, MemberFact, PoolsFact, ServerFact } from '../stored/member.ts';
import type { StoredSlowPoll } from '../stored/part.ts';
import { dated, failureToStore, numberToStore, partToStore, textToStore } from './significant-change.ts';

/**
 * A slowly changing amount, such as used swap, is stored again only after it has changed by this fraction of
 * its total.
 */
const AMOUNT_TOLERANCE = 0.02;
/** The computed boot time varies this much because of clock skew and response latency. */
const BOOT_TOLERANCE_MS = 10_000;
/**
 * Polling intervals depend on response times, so they vary constantly. Changes up to this fraction are not
 * stored.
 */
const INTERVAL_TOLERANCE = 0.5;

export function frameFact(snapshot: ClusterSnapshot, previous: FrameFact | undefined): FrameFact {
  const { parts, observedAtMs: nowMs, certificates } = snapshot;
  const polled = (part: 'server' | 'members') =>
    partToStore(previous?.parts[part], parts[part], isFresh(parts[part], snapshot, nowMs));
  const slowPolledPart = (part: 'cluster' | 'groups') =>
    partToStore(previous?.parts[part], parts[part], areGroupsFresh(parts[part], snapshot, nowMs));
  return {
    cluster: snapshot.cluster,
    watchedSinceMs: snapshot.watchedSinceMs,
    rollCallIntervalMs: snapshot.rollCallIntervalMs,
    probeIntervalMs: snapshot.probeIntervalMs,
    groups: snapshot.groups,
    leadership: snapshot.leadership,
    ...(snapshot.upgrade && { upgrade: snapshot.upgrade }),
    certificates: {
      clientNotAfterMs: finite(certificates.clientNotAfterMs),
      serverNotAfterMs: finite(certificates.serverNotAfterMs),
      ...(Number.isFinite(certificates.metricsNotAfterMs) && {
        metricsNotAfterMs: Number(certificates.metricsNotAfterMs),
      }),
    },
    trust: snapshot.trust,
    ...(snapshot.thresholds && { thresholds: snapshot.thresholds }),
    ...(snapshot.maintenanceRun && { maintenanceRun: snapshot.maintenanceRun }),
    ...(snapshot.endedMaintenanceRun && { endedMaintenanceRun: snapshot.endedMaintenanceRun }),
    parts: {
      server: polled('server'),
      cluster: slowPolledPart('cluster'),
      members: polled('members'),
      groups: slowPolledPart('groups'),
    },
    order: snapshot.members.map(({ server_name }) => server_name),
  };
}

/** The demo certificate expires at Infinity, which JSON cannot represent. */
const finite = (atMs: number | null): number | null => (Number.isFinite(atMs) ? atMs : null);

export function slowPollsFact(
  { rings: slowPolls, observedAtMs }: ClusterSnapshot,
  previous: SlowPollsFact | undefined,
): SlowPollsFact {
  const poll = (name: keyof SlowPolls): StoredSlowPoll =>
    slowPollToStore(previous?.[name], slowPolls[name], observedAtMs);
  return {
    state: poll('state'),
    resources: poll('resources'),
    pools: poll('pools'),
    instances: poll('instances'),
    operations: poll('operations'),
    warnings: poll('warnings'),
    // Events are pushed, not polled, so they are fresh as long as the socket is open.
    events: { ...partToStore(previous?.events, slowPolls.events, true), everyMs: slowPolls.events.everyMs },
  };
}

const slowPollToStore = (
  previous: StoredSlowPoll | undefined,
  poll: SlowPollState,
  nowMs: number,
): StoredSlowPoll => ({
  ...partToStore(previous, poll, isReadingFresh(poll.observedAtMs, poll, nowMs)),
  everyMs: numberToStore(previous?.everyMs, poll.everyMs, INTERVAL_TOLERANCE * (previous?.everyMs ?? 0)),
});

export function memberFact(
  member: Member,
  previous: MemberFact | undefined,
  frame: SnapshotFrame,
  nowMs: number,
): MemberFact {
  const { vitals: _vitals, probe, ...polled } = member;
  const { state, version, failure, since, observedAtMs, url, slow, database } = probe;
  return {
    ...polled,
    message:
      previous?.status === member.status ? textToStore(previous.message, member.message) : member.message,
    probe: {
      state,
      version,
      failure: failureToStore(previous?.probe.failure, failure),
      since,
      observed: dated(observedAtMs, isProbeFresh(probe, frame, nowMs)),
      ...(url === undefined ? {} : { url }),
      ...(slow === undefined ? {} : { slow }),
      ...(database && { database: { state: database.state, since: database.since } }),
    },
  };
}

/**
 * Returns the member's current entry in the status timeline. `status` is null if the status reported by the
 * cluster is stale.
 */
export function memberLaneOf(member: Member, frame: SnapshotFrame, nowMs: number): MemberLane {
  const lxd = reportedStatusOf(member, frame, nowMs);
  const { state, slow } = probeStatusOf(member.probe, frame, nowMs);
  return {
    status: lxd.stale ? null : lxd.word,
    ours: state,
    ...(slow === true ? { slow } : {}),
    ...(state === 'answering' && isPartitioned(member) && { isPartitioned: true }),
    ...(isWaiting(member, frame, nowMs) && { isWaiting: true }),
  };
}

/**
 * Reuses the previous count and last-seen time, so that a recurring warning does not produce a new history
 * record.
 */
export const warningFact = (warning: Warning, previous: Warning | undefined): Warning =>
  previous === undefined
    ? warning
    : {
        ...warning,
        count: previous.count,
        lastSeenAtMs: previous.lastSeenAtMs,
        last_message: textToStore(previous.last_message, warning.last_message),
      };

const isPartFresh = (part: PartState, poll: SlowPollState, nowMs: number): boolean =>
  isReadingFresh(part.observedAtMs, poll, nowMs);

export function serverFact(
  { part, value }: MemberDetail['server'],
  previous: ServerFact | undefined,
  frame: SnapshotFrame,
  nowMs: number,
): ServerFact {
  return { part: partToStore(previous?.part, part, isProbeFresh(part, frame, nowMs)), value };
}

export function hostFact(
  { state }: MemberDetail,
  hardware: HardwareResponse,
  usage: Member['vitals']['memory'],
  previous: HostFact | undefined,
  { rings: slowPolls }: Pick<SnapshotFrame, 'rings'>,
  nowMs: number,
): HostFact {
  const { cpu, memory } = hardware.value ?? {};
  const sysinfo = state.value?.sysinfo;
  return {
    state: partToStore(previous?.state, state.part, isPartFresh(state.part, slowPolls.state, nowMs)),
    sysinfo:
      sysinfo === undefined
        ? null
        : sysinfoToStore(sysinfo, previous?.sysinfo ?? null, state.part.observedAtMs ?? nowMs),
    resources: partToStore(
      previous?.resources,
      hardware.part,
      isPartFresh(hardware.part, slowPolls.resources, nowMs),
    ),
    cpuThreads: cpu?.total ?? sysinfo?.logical_cpus ?? null,
    ...(usage?.guestRam && { guestRam: usage.guestRam }),
    ...(usage?.hugePages && { hugePages: usage.hugePages }),
    memoryBytes: memory?.total ?? sysinfo?.total_ram ?? null,
  };
}

type Sysinfo = NonNullable<MemberDetail['state']['value']>['sysinfo'];

function sysinfoToStore(
  sysinfo: Sysinfo,
  previous: HostFact['sysinfo'],
  readAtMs: number,
): HostFact['sysinfo'] {
  const { uptime, total_ram, shared_ram, buffered_ram, total_swap, free_swap, logical_cpus } = sysinfo;
  // The stored schema does not allow null for these fields.
  if (
    uptime === null ||
    total_ram === null ||
    shared_ram === null ||
    buffered_ram === null ||
    total_swap === null ||
    free_swap === null
  )
    return null;
  const ramTolerance = AMOUNT_TOLERANCE * total_ram;
  return {
    total_ram,
    total_swap,
    logical_cpus,
    shared_ram: numberToStore(previous?.shared_ram, shared_ram, ramTolerance),
    buffered_ram: numberToStore(previous?.buffered_ram, buffered_ram, ramTolerance),
    free_swap: numberToStore(previous?.free_swap, free_swap, AMOUNT_TOLERANCE * total_swap),
    bootAtMs: numberToStore(previous?.bootAtMs, Math.round(readAtMs - uptime * 1000), BOOT_TOLERANCE_MS),
  };
}

export function poolsFact(
  { pools: { part, value } }: MemberDetail,
  previous: PoolsFact | undefined,
  { rings: slowPolls }: Pick<SnapshotFrame, 'rings'>,
  nowMs: number,
): PoolsFact {
  const known = new Map(previous?.value?.map((pool) => [pool.name, pool]));
  return {
    part: partToStore(previous?.part, part, isPartFresh(part, slowPolls.pools, nowMs)),
    value:
      value?.map(({ space, inodes, lastReadAtMs, ...pool }) => {
        const before = known.get(pool.name);
        const slow = (old: number | undefined, now: number, total: number): number =>
          numberToStore(old, now, AMOUNT_TOLERANCE * total);
        return {
          ...pool,
          inodes:
            inodes === null
              ? null
              : {
                  used: slow(before?.inodes?.used, inodes.used, inodes.total),
                  total: slow(before?.inodes?.total, inodes.total, inodes.total),
                },
          totalBytes:
            space === null ? null : numberToStore(before?.totalBytes, space.total, space.total / 1000),
          ...(space && lastReadAtMs !== undefined && { last: { usedBytes: space.used, atMs: lastReadAtMs } }),
        };
      }) ?? null,
  };
}

export function hardwareFact(
  { part, value }: HardwareResponse,
  previous: HardwareFact | undefined,
  { rings: slowPolls }: Pick<SnapshotFrame, 'rings'>,
  nowMs: number,
): HardwareFact {
  return {
    part: partToStore(previous?.part, part, isPartFresh(part, slowPolls.resources, nowMs)),
    value: value === null ? null : cachedStaticHardware(value),
  };
}

/**
 * Caches the hardware without its changing values. It has hundreds of entries and is encoded far more often
 * than it is fetched.
 */
const staticHardwareCache = new WeakMap<Hardware, Hardware>();

function cachedStaticHardware(hardware: Hardware): Hardware {
  return staticHardwareCache.getOrInsertComputed(hardware, staticHardware);
}

const staticHardware = (hardware: Hardware): Hardware => ({
  ...hardware,
  cpu:
    hardware.cpu === null
      ? null
      : {
          ...hardware.cpu,
          sockets: hardware.cpu.sockets.map((socket) => ({
            ...socket,
            frequency: null,
            cores: socket.cores.map((core) => ({ ...core, frequency: null })),
          })),
        },
  memory:
    hardware.memory === null
      ? null
      : {
          ...hardware.memory,
          used: null,
          nodes: hardware.memory.nodes.map((node) => ({ ...node, used: null })),
        },
});
