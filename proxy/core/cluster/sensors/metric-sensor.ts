/** Applies a rule to the metrics of every running instance. */
import type { MonitoringConfig } from '../../config/config.ts';
import { instanceKey } from '../../domain/instances/instance-events.ts';
import { MAX_UNWATCHED_PROBLEMS } from '../../domain/instances/instance-problems.ts';
import { isWatched } from '../../domain/instances/instance-watch.ts';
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

/** Metrics are read once a minute, so a scan of all instances for every snapshot would be wasted. */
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

export function createMetricSensor(
  { instances, usage }: MetricSources,
  rule: (input: MetricInput) => MetricResult,
): Sensor {
  let symptoms = new Map<string, Symptom>();
  /** Since when the instances with an open problem have been unreadable. */
  let unreadable = new Map<string, number>();
  let cached: { atMs: number; config: MonitoringConfig; reading: SensorReading } | undefined;

  const scan = (snapshot: ClusterSnapshot, config: MonitoringConfig): SensorReading => {
    const { observedAtMs: nowMs } = snapshot;
    const members = new Map(snapshot.members.map((member) => [member.server_name, member]));
    const [previous, wasUnreadable] = [symptoms, unreadable];
    [symptoms, unreadable] = [new Map(), new Map()];
    const recoveries = new Map<string, Recovery>();
    let notices = [...previous.values()].filter((each) => each.isConfirmed && each.level === 'notice').length;

    const assess = (instance: MonitoredInstance, key: string): MetricResult => {
      if (instance.status === 'Stopped') return { outcome: 'unmonitored' };
      const reading = usage.counters(instance.location, nowMs);
      const counters = reading?.counters.get(key);
      if (reading === undefined || counters === undefined) return 'unobserved';
      const member = members.get(instance.location);
      return rule({ instance, member, counters, reading, config, since: previous.get(key)?.since });
    };

    const list = instances.list();
    for (const instance of list ?? []) {
      const key = instanceKey(instance);
      const result = assess(instance, key);
      if (typeof result === 'string' || 'outcome' in result) {
        recoveries.set(key, result);
        continue;
      }
      const { name, project, location: member } = instance;
      const level = isWatched(instance, config.watch) ? 'degraded' : 'notice';
      const wasConfirmed = previous.get(key)?.isConfirmed === true && previous.get(key)?.level === level;
      const isNew =
        !wasConfirmed && result.isConfirmed && (level !== 'notice' || notices < MAX_UNWATCHED_PROBLEMS);
      if (isNew && level === 'notice') notices += 1;
      const subject = { kind: 'instance', name, project, member } as const;
      symptoms.set(key, { ...result, subject, level, isConfirmed: wasConfirmed || isNew });
    }

    const { status, failure } = snapshot.rings.instances;
    const isComplete = list !== null && status === 'ok' && failure === null;
    return {
      symptoms: [...symptoms.values()],
      recovery({ subject: { name, project = 'default' } }) {
        const key = instanceKey({ name: name ?? '', project });
        const recovery = recoveries.get(key) ?? (isComplete ? { outcome: 'removed' } : 'unobserved');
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
