/** Applies a rule to the metrics of every running instance. */

import type { MonitoringConfig } from '../../config/config.ts';
import { MAX_UNWATCHED_PROBLEMS } from '../../domain/instances/instance-problems.ts';
import { isWatched } from '../../domain/instances/instance-watch.ts';
import { instanceId } from '../../domain/instances/instance.ts';
import type { Recovery } from '../../domain/problems/finding.ts';
import type { SensorReading, Symptom } from '../../domain/problems/sensor-reading.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { InstanceCounters } from '../../lxd/read/metrics.ts';
import type { MonitoredInstance } from '../../wire/placement.ts';
import type { Since } from '../../wire/since.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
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

export function createMetricSensor(
  { instances, usage }: MetricSources,
  rule: (input: MetricInput) => MetricResult,
): Sensor {
  let symptoms = new Map<string, Symptom>();
  /** Since when the instances with an open problem have been unreadable. */
  let unreadable = new Map<string, number>();
  let scans = new Map<string, MemberScan>();
  let cached: { atMs: number; config: MonitoringConfig; reading: SensorReading } | undefined;

  const scan = (snapshot: ClusterSnapshot, config: MonitoringConfig): SensorReading => {
    const { observedAtMs: nowMs } = snapshot;
    const members = new Map(snapshot.members.map((member) => [member.server_name, member]));
    const [previous, wasUnreadable] = [symptoms, unreadable];
    [symptoms, unreadable] = [new Map(), new Map()];
    let notices = [...previous.values()].filter((each) => each.isConfirmed && each.level === 'notice').length;

    const assess = (
      instance: MonitoredInstance,
      key: string,
      reading: MemberCounters | undefined,
    ): MetricResult => {
      if (instance.status === 'Stopped') return { outcome: 'unmonitored' };
      const counters = reading?.counters.get(key);
      if (reading === undefined || counters === undefined) return 'unobserved';
      const member = members.get(instance.location);
      return rule({ instance, member, counters, reading, config, since: previous.get(key)?.since });
    };

    const scanMember = (member: string, listed: readonly MonitoredInstance[]): MemberScan => {
      const reading = usage.counters(member, nowMs);
      const last = cached?.config === config ? scans.get(member) : undefined;
      // A symptom can also end through time or the state of a pool, so its member is always scanned.
      if (last?.listed === listed && last.reading === reading && last.recoveries.size === listed.length)
        return last;
      const recoveries = new Map<string, Recovery>();
      for (const instance of listed) {
        const key = instanceId(instance);
        const result = assess(instance, key, reading);
        if (typeof result === 'string' || 'outcome' in result) {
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

    const { status, failure } = snapshot.rings.instances;
    const isComplete = instances.list() !== null && status === 'ok' && failure === null;
    return {
      symptoms: [...symptoms.values()],
      recovery({ subject: { name, project = 'default' } }) {
        const key = instanceId({ name: name ?? '', project });
        const recovery =
          results.find((each) => each.has(key))?.get(key) ??
          (isComplete ? { outcome: 'removed' } : 'unobserved');
        if (recovery !== 'unobserved') return recovery;
        const sinceMs = wasUnreadable.get(key) ?? nowMs;
        unreadable.set(key, sinceMs);
        return nowMs - sinceMs < MAX_UNREADABLE_MS ? recovery : { outcome: 'unmonitored' };
      },
    };
  };

  return (snapshot, config) => {
    const { observedAtMs: atMs } = snapshot;
    if (cached?.config !== config || Math.abs(atMs - cached.atMs) >= SCAN_INTERVAL_MS)
      cached = { atMs, config, reading: scan(snapshot, config) };
    return cached.reading;
  };
}
