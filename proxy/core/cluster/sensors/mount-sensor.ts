/**
 * Reports the full file systems of watched instances, other than their root disks. A problem belongs to its file
 * system. It names one instance, and passes to another only when that one no longer reports it.
 */

import type { MonitoringConfig } from '#core/config/config.ts';
import { ignores } from '#core/domain/instances/instance-ignore.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import type { Described, Recovery } from '#core/domain/problems/finding.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import { classOf } from '#core/domain/resources/file-systems.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { deviceAt } from '../state/instance-disks.ts';
import { type MemberCounters, diskShare } from '../state/instance-usage.ts';
import { type MetricSources, isRecovery, scanMetrics, whenUnlisted } from './metric-sensor.ts';
import { type Group, mergeAlike } from './mount-groups.ts';
import { type Attachment, deviceId, isPartOf, sourceId } from './mount-identity.ts';
import type { Sensor } from './sensor.ts';
import { compareWithThreshold } from './threshold.ts';

/** One mount in the latest metrics. `recovery` is undefined while it is too full. */
type Report = Attachment & { source: string; reading: MemberCounters; recovery: Recovery | undefined };

/** What earlier scans have shown about a source. */
type Remembered = {
  atMs: number;
  hadSpace: boolean;
  /** The last reading with enough room, and the first one after it. */
  roomAtMs?: number;
  fullAtMs?: number;
  since?: Since | undefined;
  /** The `params.id` of its file system. */
  problemId?: string;
};

/** Lets the memory of a source outlast failed readings and restarts of its instances. */
const RETENTION_MS = 10 * 60_000;

const refOf = ({ subject: { name, project = 'default' } }: Described): InstanceRef => ({
  name: name ?? '',
  project,
});

const idOf = (problem: Described): string => problem.params.id ?? '';

const mountKey = (instance: InstanceRef, path: string | null | undefined): string =>
  `${instanceId(instance)}\n${path}`;

const isNamedBy = (problem: Described, { instance, mount }: Report): boolean =>
  mount.path === problem.params.path && instanceId(instance) === instanceId(refOf(problem));

/** A problem concerns the reports with which it shares a key. */
const problemKeys = (problem: Described): string[] => [
  mountKey(refOf(problem), problem.params.path),
  idOf(problem),
];

/** Returns a function that finds the items with any of some keys, in their original order. */
function indexBy<T>(items: readonly T[], keysOf: (item: T) => string[]): (keys: readonly string[]) => T[] {
  const entries = items.flatMap((item, position) => keysOf(item).map((key) => ({ key, position })));
  const byKey = Map.groupBy(entries, ({ key }) => key);
  return (keys) =>
    [...new Set(keys.flatMap((key) => byKey.get(key) ?? []).map(({ position }) => position))]
      .toSorted((a, b) => a - b)
      .flatMap((position) => items[position] ?? []);
}

const isChecked = (instance: MonitoredInstance, { watch }: MonitoringConfig): boolean =>
  isWatched(instance, watch) && !ignores(instance, 'instance-disk-full');

const isMonitored = (instance: MonitoredInstance, config: MonitoringConfig): boolean =>
  instance.status !== 'Stopped' && isChecked(instance, config);

function reportsOf(
  { instances, usage }: MetricSources,
  snapshot: ClusterSnapshot,
  config: MonitoringConfig,
): Report[] {
  const reports: Report[] = [];
  for (const { server_name: member, vitals } of snapshot.members) {
    const reading = usage.counters(member, snapshot.observedAtMs);
    if (reading === undefined) continue;
    for (const counters of reading.counters.values()) {
      const instance = counters.mounts && instances.lastReading(counters);
      if (instance?.location !== member || !isMonitored(instance, config)) continue;
      for (const mount of counters.mounts ?? []) {
        const attachment = { instance, mount, device: deviceAt(instance, mount.path) };
        const result = compareWithThreshold(diskShare(mount), config.instanceDiskThreshold, {
          reading,
          since: undefined,
        });
        const isOfPool = (): boolean => poolSpacesOf(vitals).some((pool) => isPartOf(pool, attachment));
        const recovery: Report['recovery'] = isRecovery(result)
          ? result
          : isOfPool()
            ? { outcome: 'superseded' }
            : undefined;
        reports.push({ ...attachment, source: sourceId(attachment, snapshot.pools), reading, recovery });
      }
    }
  }
  return reports;
}

/** Returns the mounts of each full file system. Members are read at different times, so the latest reading decides. */
function fullFileSystems(
  reports: readonly Report[],
  areDistinct: (a: Report, b: Report) => boolean,
): Group<Report>[] {
  const full = [...Map.groupBy(reports, ({ source }) => source).values()].flatMap((same): Group<Report>[] => {
    const [latest, ...older] = same.toSorted((a, b) => b.reading.atMs - a.reading.atMs);
    return latest === undefined || latest.recovery !== undefined ? [] : [[latest, ...older]];
  });
  return mergeAlike(full, areDistinct);
}

const isKnownWritable = ({ mount, device }: Report): boolean =>
  classOf(mount) !== 'unknown' || device?.pool !== undefined;

/**
 * An image is full from the start, and its type does not always show that it is one. A mount that has had space is a
 * notice during the delay, because that record keeps the evidence across a restart of Rollcall.
 */
function judgeUnknown(
  { isConfirmed, since }: Pick<Symptom, 'isConfirmed' | 'since'>,
  hadSpace: boolean,
  problem: ProblemRecord | undefined,
): Pick<Symptom, 'level' | 'isConfirmed'> {
  if (problem?.level === 'degraded' || (hadSpace && isConfirmed)) return { level: 'degraded', isConfirmed };
  return { level: 'notice', isConfirmed: hadSpace ? since !== undefined : isConfirmed };
}

export function createMountSensor(sources: MetricSources): Sensor {
  const memory = new Map<string, Remembered>();

  const remember = (reports: readonly Report[], atMs: number): void => {
    for (const { source, mount, recovery, reading } of reports) {
      const before = memory.get(source);
      const hadSpace = before?.hadSpace === true || (mount.avail ?? 0) > 0;
      const known =
        recovery === RECOVERED ? { roomAtMs: reading.atMs } : { fullAtMs: reading.atMs, ...before };
      memory.set(source, { ...known, atMs, hadSpace });
    }
    for (const [source, each] of memory) if (Math.abs(atMs - each.atMs) > RETENTION_MS) memory.delete(source);
  };

  /** The IDs that a problem of this source can have. */
  const idsOf = (source: string): string[] => [source, memory.get(source)?.problemId ?? source];
  const reportKeys = ({ instance, mount, source }: Report): string[] => [
    mountKey(instance, mount.path),
    ...idsOf(source),
  ];

  const filledLater = (a: Report, b: Report): boolean =>
    (memory.get(a.source)?.roomAtMs ?? 0) >= (memory.get(b.source)?.fullAtMs ?? Infinity);

  const symptomsOf = (
    reports: readonly Report[],
    { problems = [] }: ClusterSnapshot,
    config: MonitoringConfig,
  ): Symptom[] => {
    const open = problems.filter(
      (each) => each.code === 'instance-disk-full' && each.params.path !== undefined && isOpenProblem(each),
    );
    const findOpen = indexBy(open, problemKeys);
    const taken = new Set<string>();
    const knownId = (report: Report) =>
      memory.get(report.source)?.problemId ?? findOpen(reportKeys(report))[0]?.params.id;
    // Two full disks of one size have the same figures, so only earlier readings tell them apart.
    const areDistinct = (a: Report, b: Report): boolean => {
      const [first, second] = [knownId(a), knownId(b)];
      return (
        filledLater(a, b) ||
        filledLater(b, a) ||
        (a.reading === b.reading && !!first && !!second && first !== second)
      );
    };
    return fullFileSystems(reports, areDistinct).flatMap((group): Symptom[] => {
      const [latest] = group;
      const problem = findOpen(group.flatMap(reportKeys)).find((each) => !taken.has(idOf(each)));
      const known = group.flatMap(({ source }) => memory.get(source) ?? []);
      // A mount that seemed to be part of another file system gets its own ID and its own delay.
      const own = known.find(({ problemId }) => problemId !== undefined && !taken.has(problemId));
      const id = problem
        ? idOf(problem)
        : (own?.problemId ?? latest.source + (taken.has(latest.source) ? '-2' : ''));
      taken.add(id);
      const since = own?.since;
      const result = compareWithThreshold(diskShare(latest.mount), config.instanceDiskThreshold, {
        reading: latest.reading,
        since,
      });
      if (isRecovery(result)) return [];
      for (const each of known) Object.assign(each, { since: result.since, problemId: id });
      const { instance, mount } = (problem && group.find((each) => isNamedBy(problem, each))) ?? latest;
      const hadSpace = problem?.params.hadSpace === true || known.some((each) => each.hadSpace);
      return [
        {
          ...result,
          ...(group.some(isKnownWritable) ? { level: 'degraded' } : judgeUnknown(result, hadSpace, problem)),
          subject: {
            kind: 'instance',
            name: instance.name,
            project: instance.project,
            member: instance.location,
          },
          params: {
            ...result.params,
            id,
            path: mount.path,
            ...(hadSpace && !group.some(isKnownWritable) && { hadSpace }),
          },
        },
      ];
    });
  };

  /** Returns the problem IDs of the writable disks of all monitored instances. */
  const attachedIds = ({ pools }: ClusterSnapshot, config: MonitoringConfig): Set<string> =>
    new Set(
      (sources.instances.list() ?? [])
        .filter((instance: MonitoredInstance) => instance.disks && isMonitored(instance, config))
        .flatMap((instance: MonitoredInstance) =>
          (instance.disks ?? []).flatMap((disk) =>
            disk.readonly ? [] : idsOf(deviceId(instance, disk, pools)),
          ),
        ),
    );

  /** Decides about a problem whose file system is in no reading, and is not known to be attached. */
  const whenUnreported = (
    problem: Described,
    snapshot: ClusterSnapshot,
    config: MonitoringConfig,
  ): Recovery => {
    const named = sources.instances.lastReading(refOf(problem));
    if (named?.status === UNKNOWN) return 'unobserved';
    // A stop frees no space, so the problem waits for the instance to start again.
    if (named !== undefined && isChecked(named, config)) {
      const own = deviceAt(named, problem.params.path ?? '');
      // A VM can mount a file system without a device.
      if (own === undefined ? named.type !== 'container' : !own.readonly) return 'unobserved';
    }
    return named === undefined ? whenUnlisted(sources, snapshot) : { outcome: 'unmonitored' };
  };

  return scanMetrics((snapshot, config) => {
    const reports = reportsOf(sources, snapshot, config);
    remember(reports, snapshot.observedAtMs);
    const symptoms = symptomsOf(reports, snapshot, config);
    let findReports: ((keys: readonly string[]) => Report[]) | undefined;
    let attached: { list: unknown; ids: Set<string> } | undefined;
    const isAttached = (problem: Described): boolean => {
      // The list can change before the next scan.
      const list = sources.instances.list();
      if (attached?.list !== list) attached = { list, ids: attachedIds(snapshot, config) };
      return attached.ids.has(idOf(problem));
    };
    return {
      symptoms,
      recovery(problem) {
        const own = (findReports ??= indexBy(reports, reportKeys))(problemKeys(problem));
        if (own.length === 0)
          return isAttached(problem) ? 'unobserved' : whenUnreported(problem, snapshot, config);
        // If it is still full, another problem covers the same file system.
        return own.some(({ recovery }) => recovery === RECOVERED)
          ? RECOVERED
          : (own[0]?.recovery ?? { outcome: 'superseded' });
      },
    };
  });
}
