import type { MonitoringConfig } from '#core/config/config.ts';
import { areInstancesLive } from '#core/domain/freshness.ts';
import { ignores } from '#core/domain/instances/instance-ignore.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import type { Recovery } from '#core/domain/problems/finding.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import { SCHEDULE_SLACK_MS } from '#core/domain/server-timings.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { InspectionPoll } from '../inspection/inspection-poll.ts';
import { whyUnmonitorable } from '../inspection/snapshot-policy.ts';
import type { Target } from '../inspection/target.ts';
import type { Sensor } from './sensor.ts';

/** One full pool fails the snapshots of thousands of instances. */
const MAX_REPORTED = { degraded: 100, notice: 20 } as const;
const MAX_UNOBSERVED_MS = HOUR_MS;
const UNMONITORED: Recovery = { outcome: 'unmonitored' };

const isMonitorable = ({ instance: { snapshotPolicy }, gapMs }: Target): boolean =>
  snapshotPolicy !== undefined && whyUnmonitorable(snapshotPolicy, gapMs) === null;

const isBehind = (target: Target): boolean =>
  target.progress !== 'current' &&
  target.snapshots !== undefined &&
  target.pausedSinceMs === null &&
  isMonitorable(target);

function recoveryOf(
  target: Target | undefined,
  { rings: slowPolls, observedAtMs: nowMs }: ClusterSnapshot,
): Recovery {
  const wait = (sinceMs: number | null, limitMs = MAX_UNOBSERVED_MS): Recovery =>
    nowMs - (sinceMs ?? nowMs) > limitMs ? UNMONITORED : 'unobserved';
  if (slowPolls.instances.status === 'refused') return UNMONITORED;
  if (!areInstancesLive(slowPolls.instances, nowMs)) return wait(slowPolls.instances.failingSinceMs);
  if (target === undefined) return { outcome: 'removed' };
  if (target.instance.status === UNKNOWN) return wait(target.pausedSinceMs);
  if (!isMonitorable(target)) return UNMONITORED;
  if (target.snapshots !== undefined && target.progress === 'current') return RECOVERED;
  return target.pausedSinceMs === null
    ? wait(target.unreadSinceMs)
    : wait(target.pausedSinceMs, SCHEDULE_SLACK_MS);
}

export function createSnapshotSensor({
  targets,
  version,
}: Pick<InspectionPoll, 'targets' | 'version'>): Sensor {
  let last: { version: number; config: MonitoringConfig; symptoms: Symptom[] } | undefined;
  let reported = new Set<Target>();

  const findSymptoms = ({ watch }: MonitoringConfig): Symptom[] => {
    const room: Record<keyof typeof MAX_REPORTED, number> = { ...MAX_REPORTED };
    const before = reported;
    reported = new Set();
    // Instances that are already reported keep their place within the limit, and ignored ones take none.
    const behind = [...targets.values()]
      .filter((target) => isBehind(target) && !ignores(target.instance, 'snapshot-overdue'))
      .toSorted((a, b) => Number(before.has(b)) - Number(before.has(a)));
    return behind.map((target) => {
      const { instance, progress } = target;
      const level = isWatched(instance, watch) ? 'degraded' : 'notice';
      const isConfirmed = progress === 'overdue' && room[level] > 0;
      if (isConfirmed || before.has(target)) {
        room[level] -= 1;
        reported.add(target);
      }
      const { name, project, location: member } = instance;
      return { subject: { kind: 'instance', name, project, member }, level, isConfirmed };
    });
  };

  return (snapshot, config) => {
    if (last?.version !== version() || last.config !== config)
      last = { version: version(), config, symptoms: findSymptoms(config) };
    return {
      symptoms: last.symptoms,
      recovery: ({ subject: { name, project = 'default' } }) =>
        recoveryOf(targets.get(instanceId({ project, name: name ?? '' })), snapshot),
    };
  };
}
