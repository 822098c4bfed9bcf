/** Reads the health of Ceph, if the cluster has a `ceph` section. */
import type { CephConfig } from '../../config/options/ceph.ts';
import { DEFAULT_MAINTENANCE_WAIT_MS } from '../../config/options/maintenance-checks.ts';
import { isEvacuatedByOperator } from '../../domain/maintenance/maintenance.ts';
import { CLUSTER } from '../../domain/problems/kind.ts';
import { isOpenProblem } from '../../domain/problems/record.ts';
import { RECOVERED } from '../../domain/problems/recovery.ts';
import type { SensorReading, Symptom } from '../../domain/problems/sensor-reading.ts';
import { type CephReading, cephFaultOf, poolsAffectedBy } from '../../domain/resources/ceph.ts';
import { poolUserParams } from '../../domain/resources/pool-users.ts';
import { MINUTE_MS, SECOND_MS } from '../../domain/time.ts';
import type { Result } from '../../util/result.ts';
import type { Instance } from '../../wire/instance.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { Sensor } from './sensor.ts';
import { type Streak, extendStreak, hasLasted } from './streak.ts';

/** A manager collects its metrics this often by default. */
export const CEPH_INTERVAL_MS = 15 * SECOND_MS;
/** Placement groups are inactive for a few seconds whenever an OSD leaves or joins, so one reading is no fault. */
const CONFIRM_MS = CEPH_INTERVAL_MS;
/** A standby manager takes over after 30 s, and then starts its modules. */
const UNREAD_MS = 2 * MINUTE_MS;
const MAX_GAP_MS = 5 * MINUTE_MS;

const NOT_CONFIGURED: SensorReading = { symptoms: [], recovery: () => ({ outcome: 'unmonitored' }) };

type CephSensorDeps = {
  read(config: CephConfig): Promise<Result<CephReading, string>>;
  instances(): readonly Instance[] | null;
  /** Returns the last published snapshot, which has the problems. */
  published(): ClusterSnapshot;
  now(): number;
};

const isCritical = (condition: string | undefined): boolean =>
  condition === 'stopped' || condition === 'full';

const isHostOf = (host: string, member: string): boolean => host.split('.')[0] === member.split('.')[0];

export function createCephSensor({ read, instances, published, now }: CephSensorDeps): Sensor {
  let request = { atMs: -Infinity, isRunning: false };
  /** Null until the first result, and while Rollcall's own network may be at fault. */
  let latest: Result<CephReading, string> | null = null;
  const streaks: Partial<Record<'unread' | 'fault' | 'critical', Streak>> = {};
  /** When each member was last in maintenance. Null until the first snapshot. */
  let maintainedAtMs: Map<string, number> | null = null;

  const readIfDue = async (config: CephConfig): Promise<void> => {
    if (request.isRunning || Math.abs(now() - request.atMs) < CEPH_INTERVAL_MS) return;
    request = { atMs: now(), isRunning: true };
    const result = await read(config);
    request.isRunning = false;
    latest = result.ok || published().parts.members.status === 'ok' ? result : null;
    const extend = (name: keyof typeof streaks, isBad: boolean): void => {
      streaks[name] = extendStreak(streaks[name], isBad, request.atMs, MAX_GAP_MS);
    };
    extend('unread', latest?.ok === false);
    if (!result.ok) return;
    const fault = cephFaultOf(result.value, published(), config.pools);
    extend('fault', fault !== null);
    extend('critical', isCritical(fault?.condition));
  };

  const lasts = (name: keyof typeof streaks, ms: number): boolean =>
    streaks[name]?.isBad === true && hasLasted(streaks[name], ms);

  return (snapshot, { ceph: config, maintenanceWaitMs = DEFAULT_MAINTENANCE_WAIT_MS }) => {
    if (config === undefined) return NOT_CONFIGURED;
    void readIfDue(config);
    const open = (published().problems ?? []).filter(
      (each) => each.code === 'ceph-health' && isOpenProblem(each),
    );
    const names = snapshot.members.map(({ server_name }) => server_name);
    // After a restart of Rollcall, the problem shows that there was maintenance, but not whose.
    const times = (maintainedAtMs ??= new Map(
      open.some(({ planned }) => planned) ? names.map((name) => [name, now()]) : [],
    ));
    for (const { server_name } of snapshot.members.filter(isEvacuatedByOperator))
      times.set(server_name, now());
    const isExcused = (member: string): boolean =>
      now() - (times.get(member) ?? -Infinity) < maintenanceWaitMs;
    const isInMaintenance = names.some(isExcused);
    /** An OSD that is down on a member in service is not an effect of another member's maintenance. */
    const isDownElsewhere = ({ downOsds }: CephReading): boolean =>
      downOsds.some(({ host }) => names.some((name) => isHostOf(host, name) && !isExcused(name)));

    const symptomOf = (
      id: 'fault' | 'unread',
      params: Symptom['params'],
      isExpected: boolean,
      isConfirmed: boolean,
    ): Symptom => {
      const own = open.find((each) => each.params.id === id);
      // Maintenance does not excuse an earlier fault.
      const isPlanned = isInMaintenance && isExpected && (own === undefined || own.level === 'notice');
      return {
        subject: CLUSTER,
        level: isPlanned ? 'notice' : 'degraded',
        isPlanned,
        params: { id, ...params },
        // The time that maintenance excused does not belong to the fault.
        since: own ? undefined : { atMs: streaks[id]?.fromMs ?? now(), witnessed: false },
        isConfirmed,
      };
    };

    const assess = (reading: CephReading): Symptom[] => {
      const fault = cephFaultOf(reading, snapshot, config.pools);
      const checks = reading.checks.map(({ name }) => name);
      if (fault === null) {
        const params = { id: 'warnings', condition: 'warning', checks };
        return checks.length === 0 ? [] : [{ subject: CLUSTER, level: 'notice', params, isConfirmed: true }];
      }
      const isConfirmed = lasts('fault', CONFIRM_MS);
      const wasCritical = open.some(({ level }) => level === 'critical');
      if (isCritical(fault.condition) && (wasCritical || lasts('critical', CONFIRM_MS))) {
        const users = poolUserParams(instances(), poolsAffectedBy(fault, snapshot));
        return [{ ...symptomOf('fault', { ...fault, checks, ...users }, false, true), level: 'critical' }];
      }
      // Until stopped I/O is confirmed, an open problem stays as it is.
      if (isCritical(fault.condition))
        return open
          .filter(({ params }) => params.id === 'fault')
          .map((each) => ({ ...each, isPlanned: each.planned === true, isConfirmed: false }));
      const isExpected = fault.condition === 'degraded' && !isDownElsewhere(reading);
      return [symptomOf('fault', { ...fault, checks }, isExpected, isConfirmed)];
    };

    const current = latest;
    if (current === null) return { symptoms: [], recovery: () => 'unobserved' };
    if (current.ok)
      return {
        symptoms: assess(current.value),
        // The fault lists the warnings too.
        recovery: ({ params }) =>
          params.id === 'warnings' && current.value.checks.length > 0 ? { outcome: 'superseded' } : RECOVERED,
      };
    const params = { condition: 'unread', error: current.error };
    return {
      symptoms: [symptomOf('unread', params, true, lasts('unread', UNREAD_MS))],
      recovery: () => 'unobserved',
    };
  };
}
