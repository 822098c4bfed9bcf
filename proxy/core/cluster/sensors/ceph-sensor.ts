/** Reads the health of Ceph, if the cluster has a `ceph` section. */

import type { CephConfig } from '#core/config/options/ceph.ts';
import { DEFAULT_MAINTENANCE_WAIT_MS } from '#core/config/options/maintenance-checks.ts';
import { isEvacuatedByOperator } from '#core/domain/maintenance/maintenance.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { SensorReading, Symptom } from '#core/domain/problems/sensor-reading.ts';
import { type CephFault, cephFaultsOf, isBlocking, poolsAffectedBy } from '#core/domain/resources/ceph.ts';
import { poolUserParams } from '#core/domain/resources/pool-users.ts';
import { CEPH_INTERVAL_MS } from '#core/domain/server-timings.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { type CephState, type Collection, isOverdue, nextCephState } from '../ceph/collections.ts';
import type { CephRound } from '../ceph/managers.ts';
import type { Sensor } from './sensor.ts';

const NOT_CONFIGURED: SensorReading = { symptoms: [], recovery: () => ({ outcome: 'unmonitored' }) };
const STALE = { error: 'the values have stopped changing', isStale: true };

type CephSensorDeps = {
  read(config: CephConfig): Promise<CephRound['responses']>;
  /** Receives the state after each request. */
  onState(state: CephState): void;
  instances(): readonly Instance[] | null;
  /** Returns the last published snapshot, which has the problems. */
  published(): ClusterSnapshot;
  now(): number;
};

const isHostOf = (host: string, member: string): boolean => host.split('.')[0] === member.split('.')[0];

/** Keeps an open problem as it is. */
const unchanged = (problem: ProblemRecord): Symptom => ({
  ...problem,
  isPlanned: problem.planned === true,
  isConfirmed: false,
});

/** Blocked I/O is a problem of its own, so that it has its own start and end. */
const idOf = (fault: CephFault): string => (isBlocking(fault) ? fault.condition : 'fault');

export function createCephSensor({ read, onState, instances, published, now }: CephSensorDeps): Sensor {
  let request = { atMs: -Infinity, isRunning: false };
  let state: CephState | null = null;
  /** When each member was last in maintenance. Null until the first snapshot. */
  let maintainedAtMs: Map<string, number> | null = null;

  const readIfDue = async (config: CephConfig): Promise<void> => {
    if (request.isRunning || Math.abs(now() - request.atMs) < CEPH_INTERVAL_MS) return;
    request = { atMs: now(), isRunning: true };
    const responses = await read(config);
    request.isRunning = false;
    state = nextCephState(state, { requestedAtMs: request.atMs, responses });
    // The time in which Rollcall's own network may be at fault does not count against the managers.
    if (!responses.ok && published().parts.members.status !== 'ok')
      state = { ...state, progressAtMs: request.atMs };
    onState(state);
  };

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

    const symptomOf = (
      params: ProblemRecord['params'],
      isExpected: boolean,
      sinceMs: number | null,
    ): Symptom => {
      const own = open.find((each) => each.params.id === params.id);
      // Maintenance does not excuse an earlier fault.
      const isPlanned = isExpected && names.some(isExcused) && (own === undefined || own.level === 'notice');
      return {
        subject: CLUSTER,
        level: isPlanned ? 'notice' : 'degraded',
        isPlanned,
        params,
        // The time that maintenance excused does not belong to the fault.
        since: own || sinceMs === null ? undefined : { atMs: sinceMs, witnessed: false },
        isConfirmed: sinceMs !== null,
      };
    };

    const assess = ({ reading }: Collection, previous: Collection | undefined): Symptom[] => {
      const faults = cephFaultsOf(reading, snapshot, config.pools);
      const checks = reading.checks.map(({ name }) => name);
      if (faults.length === 0) {
        const params = { id: 'warnings', condition: 'warning', checks };
        return checks.length === 0 ? [] : [{ subject: CLUSTER, level: 'notice', params, isConfirmed: true }];
      }
      const earlier = previous ? cephFaultsOf(previous.reading, snapshot, config.pools) : [];
      // An OSD that is down on a member in service is not an effect of another member's maintenance.
      const isDownElsewhere = reading.downOsds.some(({ host }) =>
        names.some((name) => isHostOf(host, name) && !isExcused(name)),
      );
      return [...Map.groupBy(faults, idOf)].flatMap(([id, [fault]]) => {
        if (fault === undefined) return [];
        // Placement groups are inactive for a few seconds whenever an OSD leaves or joins.
        const isConfirmed = previous !== undefined && earlier.some((each) => idOf(each) === id);
        const sinceMs = isConfirmed ? previous.requestedAtMs : null;
        const params = { id, ...fault, checks };
        if (!isBlocking(fault))
          return symptomOf(params, fault.condition === 'degraded' && !isDownElsewhere, sinceMs);
        const users = poolUserParams(instances(), poolsAffectedBy(fault.pools, snapshot));
        return { ...symptomOf({ ...params, ...users }, false, sinceMs), level: 'critical' };
      });
    };

    const latest = state?.status.is === 'read' ? state.collections.at(-1) : undefined;
    if (latest !== undefined)
      return {
        symptoms: assess(latest, state?.collections.at(-2)),
        // A fault lists the warnings too.
        recovery: ({ params }) =>
          params.id === 'warnings' && latest.reading.checks.length > 0
            ? { outcome: 'superseded' }
            : RECOVERED,
      };
    if (state === null || !isOverdue(state))
      return {
        symptoms: open.filter(({ params }) => params.id === 'unread').map(unchanged),
        recovery: () => 'unobserved',
      };
    const { status, progressAtMs } = state;
    // Maintenance stops a manager, but does not block one.
    const params = {
      id: 'unread',
      condition: 'unread',
      ...(status.is === 'failed' ? { error: status.error } : STALE),
    };
    return {
      symptoms: [symptomOf(params, status.is === 'failed', progressAtMs)],
      recovery: () => 'unobserved',
    };
  };
}
