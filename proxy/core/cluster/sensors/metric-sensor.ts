/** Applies a rule to the metrics of every running instance. */

import type { MonitoringConfig } from '#core/config/config.ts';
import { ignores } from '#core/domain/instances/instance-ignore.ts';
import { MAX_UNWATCHED_PROBLEMS } from '#core/domain/instances/instance-problems.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import type { Recovery } from '#core/domain/problems/finding.ts';
import type { SensorCode, SensorReading, Symptom } from '#core/domain/problems/sensor-reading.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { MemberCounters } from '../state/instance-usage.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { Sensor } from './sensor.ts';

/** Metrics are read once a minute, so a scan for every snapshot would be wasted. */
const SCAN_INTERVAL_MS = 5000;
const MAX_UNREADABLE_MS = 10 * MINUTE_MS;

export type MetricSources = Pick<MemberDetails, 'instances' | 'usage'>;

export type MetricInput = {
  instance: MonitoredInstance;
  member: Member | undefined;
  counters: InstanceCounters;
  reading: MemberCounters;
  config: MonitoringConfig;
  /** The start that the rule returned in the previous scan. */
  since: Since | undefined;
};

export type MetricResult = Pick<Symptom, 'isConfirmed' | 'since' | 'params'> | Recovery;

/** The results for the instances of one member that have no symptom, and the inputs for which they hold. */
type MemberScan = {
  listed: readonly MonitoredInstance[];
  reading: MemberCounters | undefined;
  recoveries: Map<string, Recovery>;
};

export const isRecovery = (result: MetricResult): result is Recovery =>
  typeof result === 'string' || 'outcome' in result;

/** Decides what it means that an instance is not listed. */
export function whenUnlisted({ instances }: MetricSources, { rings }: ClusterSnapshot): Recovery {
  return instances.list() !== null && rings.instances.status === 'ok' ? { outcome: 'removed' } : 'unobserved';
}

/** Runs `scan` every few seconds, and stops waiting for a problem whose metrics stay unreadable. */
export function scanMetrics(scan: Sensor): Sensor {
  /** Since when the subjects of open problems have been unreadable. */
  let unreadable = new Map<string, number>();
  let cached: { atMs: number; config: MonitoringConfig; reading: SensorReading } | undefined;
  return (snapshot, config) => {
    const { observedAtMs: atMs } = snapshot;
    if (cached?.config === config && Math.abs(atMs - cached.atMs) < SCAN_INTERVAL_MS) return cached.reading;
    const [result, wasUnreadable] = [scan(snapshot, config), unreadable];
    unreadable = new Map();
    const recovery: SensorReading['recovery'] = (problem) => {
      const decision = result.recovery(problem);
      if (decision !== 'unobserved') return decision;
      const key = [problem.subject.project, problem.subject.name, problem.params.path].join('/');
      const sinceMs = wasUnreadable.get(key) ?? atMs;
      unreadable.set(key, sinceMs);
      return atMs - sinceMs < MAX_UNREADABLE_MS ? decision : { outcome: 'unmonitored' };
    };
    cached = { atMs, config, reading: { symptoms: result.symptoms, recovery } };
    return cached.reading;
  };
}

/** With `outlastsStop`, the problem of a watched instance waits through a stop as it does for unreadable metrics. */
export function createMetricSensor(
  code: SensorCode,
  { instances, usage }: MetricSources,
  rule: (input: MetricInput) => MetricResult,
  { outlastsStop = false }: { outlastsStop?: boolean } = {},
): Sensor {
  let symptoms = new Map<string, Symptom>();
  let scans = new Map<string, MemberScan>();
  let scannedWith: MonitoringConfig | undefined;

  return scanMetrics((snapshot, config) => {
    const { observedAtMs: nowMs } = snapshot;
    const members = new Map(snapshot.members.map((member) => [member.server_name, member]));
    const previous = symptoms;
    symptoms = new Map();
    let notices = [...previous.values()].filter((each) => each.isConfirmed && each.level === 'notice').length;

    const assess = (
      instance: MonitoredInstance,
      key: string,
      reading: MemberCounters | undefined,
    ): MetricResult => {
      // An ignored symptom would take a place within the limit for notices, and date a later problem back.
      if (ignores(instance, code)) return { outcome: 'unmonitored' };
      if (instance.status === 'Stopped')
        return outlastsStop && isWatched(instance, config.watch) ? 'unobserved' : { outcome: 'unmonitored' };
      const counters = reading?.counters.get(key);
      if (reading === undefined || counters === undefined) return 'unobserved';
      const member = members.get(instance.location);
      return rule({ instance, member, counters, reading, config, since: previous.get(key)?.since });
    };

    const scanMember = (member: string, listed: readonly MonitoredInstance[]): MemberScan => {
      const reading = usage.counters(member, nowMs);
      const last = scannedWith === config ? scans.get(member) : undefined;
      // A symptom can also end through time or the state of a pool, so its member is always scanned.
      if (last?.listed === listed && last.reading === reading && last.recoveries.size === listed.length)
        return last;
      const recoveries = new Map<string, Recovery>();
      for (const instance of listed) {
        const key = instanceId(instance);
        const result = assess(instance, key, reading);
        if (isRecovery(result)) {
          recoveries.set(key, result);
          continue;
        }
        const { name, project } = instance;
        const level = isWatched(instance, config.watch) ? 'degraded' : 'notice';
        const wasConfirmed = previous.get(key)?.isConfirmed === true && previous.get(key)?.level === level;
        const isNew =
          !wasConfirmed && result.isConfirmed && (level !== 'notice' || notices < MAX_UNWATCHED_PROBLEMS);
        if (isNew && level === 'notice') notices += 1;
        const subject = { kind: 'instance', name, project, member } as const;
        symptoms.set(key, { ...result, subject, level, isConfirmed: wasConfirmed || isNew });
      }
      return { listed, reading, recoveries };
    };
    scans = new Map(
      [...instances.byMember()].map(([member, listed]) => [member, scanMember(member, listed)]),
    );
    const results = [...scans.values()].map(({ recoveries }) => recoveries);
    scannedWith = config;
    const unlisted = whenUnlisted({ instances, usage }, snapshot);
    return {
      symptoms: [...symptoms.values()],
      recovery({ subject: { name, project = 'default' } }) {
        const key = instanceId({ name: name ?? '', project });
        return results.find((each) => each.has(key))?.get(key) ?? unlisted;
      },
    };
  });
}
