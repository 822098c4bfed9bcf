/** The latest usage readings of instances, by member. */

import { compareInstances, instanceId } from '#core/domain/instances/instance.ts';
import { type Disk, usableBytesOf } from '#core/domain/resources/file-systems.ts';
import { NOT_RUNNING } from '#core/domain/resources/sizes.ts';
import { DISTINCT_METRICS_MS } from '#core/domain/server-timings.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { Result } from '#core/util/result.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { InstanceUsage, InstanceUsageResponse, MemberUsage } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Failure, PartState } from '#core/wire/snapshot.ts';
import { disksOf, withWritableDisks } from './instance-disks.ts';
import { driverOf, fileBytesOf, mergeUnsizedPools, sizeOf, unsizedPoolsOf } from './instance-sizes.ts';
import { createMemberIndexer } from './instances-by-member.ts';
import { PENDING, failedAt, succeededAt } from './part.ts';
import { figuresOf, hasIoHiddenByZfs } from './usage-figures.ts';

/** A reading is stale after this many poll intervals. */
const FRESH_INTERVALS = 1.5;
/** A CPU rate over more poll intervals than this would not describe the present. */
const MAX_RATE_INTERVALS = 3;
/** The most CPUs that Linux supports. It stands in for a host whose CPUs are unknown. */
const MAX_THREADS = 8192;
export const WITH_PROCESSES: ReadonlySet<string> = new Set(['Running', 'Frozen', 'Ready']);

const NONE: readonly never[] = [];

const isStopped = ({ status }: MonitoredInstance): boolean => status === 'Stopped';

export type SharedUsage = { kind: 'usage'; member: string; value: MemberUsage };

export type InstanceUsageState = {
  update(
    member: string,
    response: Result<InstanceCounters[], Failure>,
    everyMs: number,
    nowMs: number,
    hasAllProjects?: boolean,
  ): void;
  /** Applies a size that was just read, without waiting for the next metrics. */
  updateSize(instance: MonitoredInstance): void;
  /** Returns by how many whole GiB the files of a running instance have grown since its start. */
  fileGrowthOf(instance: MonitoredInstance): number;
  /** Lists the fresh readings of one member or of all members, sorted by project and name. */
  list(nowMs: number, member?: string): InstanceUsageResponse;
  /** Returns the members that have fresh readings. */
  freshMembers(nowMs: number): string[];
  /** Returns the fresh readings of these members, without instances that have since stopped, moved or been replaced. */
  readings(members: readonly string[], nowMs: number): InstanceUsage[];
  /** Returns the sizes of the instances of these members that are not running. */
  stopped(members: readonly string[], nowMs: number): InstanceUsage[];
  /**
   * Returns the member's latest readings, without the instances that it lists as not running. The array stays the same
   * until either changes.
   */
  ongoing(member: string): readonly InstanceUsage[];
  /**
   * Returns the time of the reading that last showed an increase of the instance's OOM kill counter, or null.
   * It stays available for a few minutes after the instance has stopped.
   */
  lastOomKillAtMs(instance: InstanceRef): number | null;
  /** Returns the times of all such readings within `OOM_RETENTION_MS`, oldest first. */
  oomKillTimes(instance: InstanceRef): readonly number[];
  /** Returns the member's latest response if it is fresh. */
  counters(member: string, nowMs: number): MemberCounters | undefined;
  /** Drops the readings of all other members. */
  retain(members: ReadonlySet<string>): void;
  share(): Iterable<SharedUsage>;
  applyShared(shared: SharedUsage): void;
  clear(): void;
};

/** One response, by `instanceId`. The member has been read without a gap since `sinceMs`. */
export type MemberCounters = {
  atMs: number;
  sinceMs: number;
  counters: Map<string, InstanceCounters>;
  /** Whether the certificate is known to see the metrics of every project. */
  hasAllProjects: boolean;
};

export const OOM_RETENTION_MS = 15 * 60_000;

/** `listed` returns the instances and `pools` the storage pools, or null if they are unknown. */
export function createInstanceUsage(
  listed: () => readonly MonitoredInstance[] | null,
  pools: () => readonly StoragePool[] | null,
  inspectionOf: (instance: InstanceRef) => Inspection = () => ({}),
  threadsOf: (member: string) => number | null = () => null,
): InstanceUsageState {
  const byMember = new Map<string, MemberUsage>();
  /** Stored per member, because counters start again when an instance moves. */
  const baselines = new Map<string, MemberCounters & { instances: Map<string, MonitoredInstance> }>();
  const oomKills = new Map<string, number[]>();
  const indexOf = createMemberIndexer();
  const listedOn = (member: string): readonly MonitoredInstance[] =>
    indexOf(listed()).instances.get(member) ?? NONE;
  const ongoingCache = new WeakMap<
    MemberUsage,
    { instances: readonly MonitoredInstance[]; readings: InstanceUsage[] }
  >();

  const isFresh = ({ part, everyMs }: MemberUsage, nowMs: number): boolean =>
    part.status === 'ok' && Math.abs(nowMs - (part.observedAtMs ?? 0)) <= FRESH_INTERVALS * everyMs;

  /** Whether the latest reading under this name is from a run that began before the instance was created. */
  const wasReplaced = (instance: MonitoredInstance): boolean => {
    const startedAtMs = baselines.get(instance.location)?.counters.get(instanceId(instance))?.startedAtMs;
    // A move can change the time of creation of an instance that keeps running.
    if (startedAtMs === undefined || startedAtMs === instance.lastUsedAtMs) return false;
    return startedAtMs < (instance.createdAtMs ?? 0);
  };

  const readings: InstanceUsageState['readings'] = (members, nowMs) => {
    const latest = new Map<string, InstanceUsage>();
    for (const member of members) {
      const usage = byMember.get(member);
      if (usage === undefined || !isFresh(usage, nowMs)) continue;
      for (const reading of usage.instances) {
        const key = instanceId(reading);
        if (reading.observedAtMs >= (latest.get(key)?.observedAtMs ?? 0)) latest.set(key, reading);
      }
    }
    const instances = latest.size === 0 ? null : listed();
    if (instances === null) return [...latest.values()];
    // A metrics certificate may see projects that the instance list lacks. Their readings are kept.
    const projects = new Set(instances.map(({ project }) => project));
    const unlisted = [...latest.values()].filter(({ project }) => !projects.has(project));
    const running = members.flatMap(listedOn).flatMap((instance) => {
      const reading = WITH_PROCESSES.has(instance.status) ? latest.get(instanceId(instance)) : undefined;
      return reading?.member === instance.location && !wasReplaced(instance) ? [reading] : [];
    });
    return [...running, ...unlisted];
  };

  const stopped: InstanceUsageState['stopped'] = (members, nowMs) =>
    members.flatMap((member) => {
      const usage = byMember.get(member);
      if (usage?.stopped === undefined || !isFresh(usage, nowMs)) return [];
      const ids = new Set(listedOn(member).filter(isStopped).map(instanceId));
      return usage.stopped.filter((each) => ids.has(instanceId(each)));
    });

  const sizesOn = (member: string, nowMs: number): Pick<MemberUsage, 'stopped' | 'unsizedPools'> => {
    const sized = listedOn(member)
      .filter(isStopped)
      .flatMap((instance) => {
        const { project, name } = instance;
        const size = sizeOf(instance, undefined, inspectionOf(instance), pools());
        return size.sizeBytes === undefined
          ? []
          : { project, name, member, observedAtMs: nowMs, ...NOT_RUNNING, ...size };
      });
    const unsizedPools = unsizedPoolsOf(listedOn(member), inspectionOf, pools());
    return { ...(sized.length > 0 && { stopped: sized }), ...(unsizedPools.length > 0 && { unsizedPools }) };
  };

  const hasNewKills = (
    now: InstanceCounters,
    before: InstanceCounters | undefined,
    beforeMs: number,
  ): boolean => {
    if (now.oomKills === null || now.oomKills === 0) return false;
    if (before !== undefined) return before.oomKills !== null && before.oomKills !== now.oomKills;
    // Only a container that has just started is known to count from 0.
    const instance = listed()?.find(({ project, name }) => project === now.project && name === now.name);
    return instance?.type === 'container' && (instance.lastUsedAtMs ?? 0) >= beforeMs - DISTINCT_METRICS_MS;
  };

  const toReadings = (
    member: string,
    all: readonly InstanceCounters[],
    everyMs: number,
    nowMs: number,
    hasAllProjects: boolean,
  ): InstanceUsage[] => {
    const baseline = baselines.get(member);
    const elapsedMs = nowMs - (baseline?.atMs ?? 0);
    const hasRate = elapsedMs >= DISTINCT_METRICS_MS && elapsedMs <= MAX_RATE_INTERVALS * everyMs;
    const recent = elapsedMs <= MAX_RATE_INTERVALS * everyMs ? baseline : undefined;
    // The previous counter can come from the server's cache, and so be older than its reading.
    const maxCpuSeconds = ((threadsOf(member) ?? MAX_THREADS) * (elapsedMs + DISTINCT_METRICS_MS)) / 1000;
    const counters = new Map<string, InstanceCounters>();
    const instances = new Map(listedOn(member).map((each) => [instanceId(each), each]));
    baselines.set(member, {
      atMs: nowMs,
      sinceMs: recent?.sinceMs ?? nowMs,
      counters,
      hasAllProjects,
      instances,
    });
    return all.map((read) => {
      const instance = instances.get(instanceId(read));
      const key = instanceId(read);
      const before = recent?.counters.get(key);
      const reported = withRun(read, instance, before);
      const current = instance ? withWritableDisks(reported, instance, pools()) : reported;
      const { project, name, cpuSeconds, memoryTotalBytes, memoryAvailableBytes } = current;
      counters.set(key, current);
      if (recent !== undefined && hasNewKills(current, before, recent.atMs))
        oomKills.set(key, [...(oomKills.get(key) ?? []), nowMs]);
      const disks = disksOf(current, instance, pools());
      const inspection = inspectionOf(current);
      const size = instance ? sizeOf(instance, reported, inspection, pools()) : {};
      const previous = hasRate && before ? { counters: before, elapsedMs } : undefined;
      const unmonitored = unmonitoredOf(current, instance);
      // The first response after an edit can come from the server's cache, and then has the same total.
      const asMeasured =
        (before?.memoryTotalBytes === memoryTotalBytes ? recent?.instances.get(key) : undefined) ?? instance;
      return {
        project,
        name,
        member,
        observedAtMs: nowMs,
        cpuCores: hasRate
          ? coresBetween(before?.cpuSeconds ?? null, cpuSeconds, elapsedMs, maxCpuSeconds)
          : null,
        memoryBytes: usedBytes(memoryTotalBytes, memoryAvailableBytes),
        memoryTotalBytes,
        ...(asMeasured && { memorySetting: asMeasured.limits?.memory ?? '' }),
        ...figuresOf({
          counters: reported,
          previous,
          instance,
          inspection,
          sizeBytes: size.sizeBytes,
          driver: driverOf(instance?.placement?.rootPool, pools()),
        }),
        ...size,
        ...(hasIoHiddenByZfs(reported) && { isOnZfs: true }),
        ...(disks.length > 0 && { disks }),
        ...(unmonitored.length > 0 && { unmonitored }),
      };
    });
  };

  return {
    update(member, response, everyMs, nowMs, hasAllProjects = false) {
      for (const [key, times] of oomKills) {
        const kept = times.filter((atMs) => nowMs - atMs <= OOM_RETENTION_MS);
        if (kept.length === 0) oomKills.delete(key);
        else oomKills.set(key, kept);
      }
      const part = response.ok
        ? succeededAt(nowMs)
        : failedAt(byMember.get(member)?.part ?? PENDING, response.error, nowMs);
      const instances = response.ok ? toReadings(member, response.value, everyMs, nowMs, hasAllProjects) : [];
      byMember.set(member, { part, everyMs, instances, ...(response.ok && sizesOn(member, nowMs)) });
    },
    updateSize(instance) {
      const usage = byMember.get(instance.location);
      if (usage?.part.status !== 'ok') return;
      const id = instanceId(instance);
      const counters = baselines.get(instance.location)?.counters.get(id);
      const size = sizeOf(instance, counters, inspectionOf(instance), pools());
      const instances = usage.instances.map((each) =>
        instanceId(each) === id ? { ...each, ...size } : each,
      );
      const sizes = sizesOn(instance.location, usage.part.observedAtMs ?? 0);
      byMember.set(instance.location, { ...usage, instances, ...sizes });
    },
    fileGrowthOf(instance) {
      const counters = baselines.get(instance.location)?.counters.get(instanceId(instance));
      const files = fileBytesOf(counters?.rootDisk);
      return files === undefined ? 0 : Math.floor((files - (counters?.leastFileBytes ?? files)) / 2 ** 30);
    },
    list(nowMs, member) {
      const all = [...byMember].filter(
        // A denied certificate is tried on only one member, and the result applies to all of them.
        ([name, { part }]) =>
          member === undefined || name === member || (!byMember.has(member) && part.status === 'refused'),
      );
      const fresh = all.filter(([, usage]) => isFresh(usage, nowMs));
      const others = all.filter((entry) => !fresh.includes(entry)).map(([, { part }]) => asStale(part));
      if (fresh.length === 0) {
        const part = others.find(({ status }) => status === 'refused') ?? others[0] ?? PENDING;
        return { part, value: null };
      }
      const observedAtMs = Math.max(...fresh.map(([, { part }]) => part.observedAtMs ?? 0));
      const names = fresh.map(([name]) => name);
      const value = readings(names, nowMs).toSorted(compareInstances);
      const sizes = stopped(names, nowMs).toSorted(compareInstances);
      const unsizedPools = mergeUnsizedPools(fresh);
      return {
        part: succeededAt(observedAtMs, others[0]?.failure),
        // The list of a whole cluster can be long, and no page shows its disks.
        value: member === undefined ? value.map(({ disks: _disks, ...each }) => each) : value,
        ...(sizes.length > 0 && { stopped: sizes }),
        ...(unsizedPools.length > 0 && { unsizedPools }),
      };
    },
    freshMembers: (nowMs) => [...byMember].flatMap(([name, usage]) => (isFresh(usage, nowMs) ? [name] : [])),
    readings,
    stopped,
    ongoing(member) {
      const [usage, instances] = [byMember.get(member), listedOn(member)];
      if (usage === undefined) return NONE;
      const cached = ongoingCache.get(usage);
      if (cached?.instances === instances) return cached.readings;
      const ended = new Set(instances.filter(({ status }) => !WITH_PROCESSES.has(status)).map(instanceId));
      const own = usage.instances.filter((reading) => !ended.has(instanceId(reading)));
      ongoingCache.set(usage, { instances, readings: own });
      return own;
    },
    lastOomKillAtMs: (instance) => oomKills.get(instanceId(instance))?.at(-1) ?? null,
    oomKillTimes: (instance) => oomKills.get(instanceId(instance)) ?? [],
    counters(member, nowMs) {
      const usage = byMember.get(member);
      return usage !== undefined && isFresh(usage, nowMs) ? baselines.get(member) : undefined;
    },
    retain(members) {
      for (const map of [byMember, baselines])
        for (const name of map.keys()) if (!members.has(name)) map.delete(name);
    },
    *share() {
      for (const [member, value] of byMember) yield { kind: 'usage', member, value };
    },
    applyShared: ({ member, value }) => void byMember.set(member, value),
    clear() {
      for (const map of [byMember, baselines, oomKills]) map.clear();
    },
  };
}

/** Adds what is known about the instance's current run. */
function withRun(
  read: InstanceCounters,
  instance: MonitoredInstance | undefined,
  before: InstanceCounters | undefined,
): InstanceCounters {
  const [startedAtMs, files] = [instance?.lastUsedAtMs, fileBytesOf(read.rootDisk)];
  if (!startedAtMs) return read;
  const earlier = before?.startedAtMs === startedAtMs ? before.leastFileBytes : undefined;
  return {
    ...read,
    startedAtMs,
    ...(files !== undefined && { leastFileBytes: Math.min(files, earlier ?? files) }),
  };
}

/**
 * Returns null if the counter was reset, because the time of the restart is unknown. It also does so if the counter grew
 * by more than the host can supply, because a VM's agent can report anything.
 */
const coresBetween = (
  before: number | null,
  after: number | null,
  elapsedMs: number,
  maxSeconds: number,
): number | null =>
  before === null || after === null || after < before || after - before > maxSeconds
    ? null
    : Math.round(((after - before) * 1e6) / elapsedMs) / 1000;

/** Incus 7 reports more available than total memory if it cannot read the usage, as with cgroup v1. */
export const usedBytes = (total: number | null, available: number | null): number | null =>
  total === null || available === null || available > total ? null : total - available;

function usedShare(total: number | null, available: number | null): number | null {
  const used = usedBytes(total, available);
  return used === null || total === null || total === 0 ? null : used / total;
}

export const guestMemoryShare = (counters: InstanceCounters): number | null =>
  counters.isHostSide ? null : usedShare(counters.memoryTotalBytes, counters.memoryAvailableBytes);

export const diskShare = (disk: Disk | undefined): number | null =>
  usedShare(usableBytesOf(disk ?? {}), disk?.avail ?? null);

function unmonitoredOf(
  counters: InstanceCounters,
  instance: MonitoredInstance | undefined,
): NonNullable<InstanceUsage['unmonitored']> {
  // With a soft limit, the total is the host's memory.
  const memory = instance?.limits?.softMemory ? null : guestMemoryShare(counters);
  const values = { memory, disk: diskShare(counters.rootDisk), oom: counters.oomKills };
  return (['memory', 'disk', 'oom'] as const).filter((metric) => values[metric] === null);
}

const asStale = (part: PartState): PartState =>
  part.status === 'ok'
    ? failedAt(
        part,
        { kind: 'timeout', message: 'GET /1.0/metrics: no recent response' },
        part.observedAtMs ?? 0,
      )
    : part;
