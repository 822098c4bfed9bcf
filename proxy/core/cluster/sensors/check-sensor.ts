/** Runs the HTTP checks that have an interval. Only the status is recorded, because anything else can be secret. */

import type { MaintenanceCheck } from '#core/config/config.ts';
import { DEFAULT_MAINTENANCE_WAIT_MS } from '#core/config/options/maintenance-checks.ts';
import { isEvacuatedByOperator } from '#core/domain/maintenance/maintenance.ts';
import { CLUSTER, subjectOf } from '#core/domain/problems/kind.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { isPassingStatus } from '#core/outbound/check.ts';
import type { Result } from '#core/util/result.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Sensor } from './sensor.ts';
import { type Streak, extendStreak, hasLasted } from './streak.ts';

const DELAY_MS = 2 * MINUTE_MS;
const RECOVERY_MS = MINUTE_MS;

type CheckSensorDeps = {
  request(check: MaintenanceCheck): Promise<Result<number, string>>;
  /** Returns the last published snapshot, which has the problems and the maintenance run. */
  published(): ClusterSnapshot;
  now(): number;
};

type CheckState = {
  requestedAtMs: number;
  isRunning: boolean;
  /** When maintenance last explained a failure. */
  excusedAtMs: number;
  member: string | null;
  /** `status` is null without a response. */
  result?: Streak & { status: number | null };
};

export function createCheckSensor({ request, published, now }: CheckSensorDeps): Sensor {
  const states = new Map<string, CheckState>();

  const requestIfDue = async (check: MaintenanceCheck, state: CheckState): Promise<void> => {
    const { intervalMs = Infinity, timeoutMs } = check;
    if (state.isRunning || Math.abs(now() - state.requestedAtMs) < intervalMs) return;
    state.isRunning = true;
    state.requestedAtMs = now();
    const response = await request(check);
    state.isRunning = false;
    const status = response.ok ? response.value : null;
    // Rollcall's own network may have failed, which says nothing about the dependency.
    if (status === null && published().parts.members.status !== 'ok') {
      delete state.result;
      return;
    }
    const isBad = status === null || !isPassingStatus(status);
    state.result = {
      ...extendStreak(state.result, isBad, now(), intervalMs + timeoutMs + MINUTE_MS),
      status,
    };
  };

  const assess = (check: MaintenanceCheck, { members }: ClusterSnapshot, waitMs: number): Symptom[] => {
    const { problems, maintenanceRun } = published();
    const open = problems?.find(
      (each) => each.code === 'check-failing' && each.params.id === check.name && isOpenProblem(each),
    );
    const state = states.getOrInsertComputed(check.name, () => ({
      requestedAtMs: -Infinity,
      isRunning: false,
      excusedAtMs: open?.planned ? now() : -Infinity,
      member: null,
    }));
    void requestIfDue(check, state);

    const member = members.find(({ server_name }) => server_name === check.member);
    state.member = member?.server_name ?? null;
    const maintained = member ?? members.find(({ server_name }) => server_name === maintenanceRun?.member);
    if (maintained && isEvacuatedByOperator(maintained)) state.excusedAtMs = now();
    const { result } = state;
    if (!result || (!result.isBad && hasLasted(result, RECOVERY_MS))) return [];
    // Maintenance does not excuse an earlier fault, and a check that passes does not become one.
    const isPlanned = open?.level !== 'degraded' && (!result.isBad || now() - state.excusedAtMs < waitMs);
    return [
      {
        subject: member ? subjectOf(member) : CLUSTER,
        level: isPlanned ? 'notice' : 'degraded',
        isPlanned,
        params: { id: check.name, ...(result.status !== null && { status: result.status }) },
        // The time that maintenance excused does not belong to the fault.
        since: open ? undefined : { atMs: result.fromMs, witnessed: false },
        state: result.isBad ? 'present' : 'recovering',
        isConfirmed: result.isBad && (isPlanned || hasLasted(result, DELAY_MS)),
      },
    ];
  };

  return (snapshot, { maintenanceChecks = [], maintenanceWaitMs = DEFAULT_MAINTENANCE_WAIT_MS }) => {
    const checks = maintenanceChecks.filter(({ intervalMs }) => intervalMs !== undefined);
    for (const name of states.keys()) if (!checks.some((check) => check.name === name)) states.delete(name);
    return {
      symptoms: checks.flatMap((check) => assess(check, snapshot, maintenanceWaitMs)),
      recovery({ subject, params }) {
        const state = states.get(String(params.id));
        if (state?.member !== subject.member) return { outcome: 'unmonitored' };
        return state.result ? RECOVERED : 'unobserved';
      },
    };
  };
}
