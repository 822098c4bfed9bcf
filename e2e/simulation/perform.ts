/** Performs the steps of a scenario and logs those that were possible. */

import { setTimeout as sleep } from 'node:timers/promises';
import { QUIET_TIMES } from './check/tolerances.ts';
import type { RunLog } from './checker.ts';
import { CLOCK_STEP_MS, trueNow, wallClock } from './clock.ts';
import {
  acknowledge,
  attendMaintenance,
  planMaintenance,
  silence,
  startMaintenance,
  unwatch,
} from './operator.ts';
import type { PreparedFault } from './quiet/fault.ts';
import { react } from './reactions.ts';
import type { Rollcall } from './rollcall.ts';
import type { ClusterStep, Step } from './scenario.ts';
import type { Supervisor } from './supervisor.ts';
import type { TestedCluster } from './truth.ts';

export type RunContext = {
  cluster: TestedCluster;
  quiet: PreparedFault | undefined;
  rollcall: Rollcall;
  supervisor: Supervisor;
  receiver: { isUp: boolean };
  log: RunLog;
  startedAtMs: number;
  signal: AbortSignal;
};

type Finish = () => Promise<void>;

const NOTHING: Finish = async () => {};

/** Resolves when the step has been undone, or to false if it was not possible. */
export async function perform(step: Step, context: RunContext): Promise<boolean> {
  const { log, signal } = context;
  const entry: RunLog['steps'][number] = { step, fromMs: trueNow(), toMs: null };
  const finish = await begin(step, context);
  if (finish === null) return false;
  log.steps.push(entry);
  if ('forS' in step) await sleep(step.forS * 1000, undefined, { signal });
  else if (step.kind !== 'maintenance' && step.kind !== 'react') return true;
  await finish();
  entry.toMs = trueNow();
  // Hysteresis can outlast the time that a run allows for its recovery.
  if (step.kind === 'quiet') await sleep(QUIET_TIMES[step.code].resolvedWithinMs, undefined, { signal });
  return true;
}

async function begin(step: Step, context: RunContext): Promise<Finish | null> {
  const { cluster, quiet, rollcall, supervisor, receiver, startedAtMs, signal } = context;
  const { api } = rollcall;
  const performNow = (next: ClusterStep): Promise<boolean> =>
    perform({ ...next, atS: Math.round((trueNow() - startedAtMs) / 1000) }, context);
  if (step.kind === 'react') return () => react(step, { api, cluster, signal }, performNow);
  if (step.kind === 'clock-ahead' || step.kind === 'clock-behind') {
    wallClock.aheadMs = step.kind === 'clock-ahead' ? CLOCK_STEP_MS : -CLOCK_STEP_MS;
    return async () => {
      wallClock.aheadMs = 0;
    };
  }
  if (step.kind === 'silence') return (await silence(api, step)) ? NOTHING : null;
  if (step.kind === 'acknowledge') return (await acknowledge(api)) ? NOTHING : null;
  if (step.kind === 'unwatch') return (await unwatch(api, step)) ? NOTHING : null;
  if (step.kind === 'maintenance') {
    const plan = cluster.truth().ownHost && (await planMaintenance(api, step));
    if (plan?.refusal === null) context.log.plans.push(plan);
    const id = await startMaintenance(api, step);
    const reboot = (member: string): Promise<boolean> =>
      performNow({ kind: 'reboot', member, forS: step.rebootS });
    return id === null ? null : () => attendMaintenance(api, id, reboot, signal);
  }
  if (step.kind === 'quiet') {
    if (!quiet) return null;
    await quiet.set(true);
    return async () => quiet.set(false);
  }
  if (step.kind === 'receiver-down') {
    if (!receiver.isUp) return null;
    receiver.isUp = false;
    return async () => {
      receiver.isUp = true;
    };
  }
  if (step.kind === 'restart-rollcall') return rollcall.isRunning ? supervisor.suspend(step.clean) : null;
  // Rollcall must stop before it can observe the failure of its own host.
  const [undo] = await Promise.all([cluster.apply(step), supervisor.followHost()]);
  return undo;
}
