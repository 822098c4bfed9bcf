/** Predicts the result of moving, starting, stopping or restarting individual instances. */

import {
  START_PROTECTED_REASON,
  isInError,
  isRunning,
  isStartProtected,
  planned,
  plannedStop,
  toMember,
  unavailablePoolOf,
} from '#core/domain/placement/instance.ts';
import { checkMemory } from '#core/domain/placement/memory.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import type {
  PlacementInstance,
  PlacementMember,
  PlacementState,
  Plan,
  PlannedInstance,
} from '#core/domain/placement/types.ts';
import { backupLimits, backupObstacle } from './backups.ts';
import { hostDeviceCaveat, sourceObstacle, startObstacleOn, targetObstacle } from './obstacles.ts';

export function planMove(
  state: PlacementState,
  instances: readonly PlacementInstance[],
  target: PlacementMember,
): Plan {
  const rules = rulesFor(state.server);
  const to = target.server_name;
  return toPlan(state, instances, (instance) => {
    if (instance.status === 'Error') {
      const reason = `The instance may still be running on ${instance.location}. With remote storage it could then run twice and corrupt its disk. With local storage the move fails.`;
      return planned(instance, 'unknown', reason, toMember(to));
    }
    const obstacle =
      targetObstacle(instance, target, state, rules) ??
      sourceObstacle(instance, state, rules)?.text ??
      backupObstacle(instance);
    if (obstacle !== null) return planned(instance, 'fails', obstacle);
    const caveat = hostDeviceCaveat(instance, state, rules);
    return planned(instance, 'moves-stopped', 'Stays stopped after the move.', { ...toMember(to), caveat });
  });
}

export function planStateChange(
  state: PlacementState,
  instances: readonly PlacementInstance[],
  change: 'start' | 'stop' | 'restart',
  isForced = false,
): Plan {
  return toPlan(state, instances, (instance) => {
    const member = state.members.find(({ server_name }) => server_name === instance.location);
    if (member?.status === 'Offline') return planned(instance, 'fails', `${instance.location} is offline.`);
    const isProtected = isStartProtected(instance);
    const stop = (stopping: PlacementInstance): PlannedInstance => ({
      ...plannedStop(stopping, 'Stays stopped until it is started again.'),
      instance,
      caveat: isProtected ? { kind: 'start-protected', text: START_PROTECTED_REASON } : null,
    });
    if (isInError(instance) && change === 'stop' && isForced) return stop({ ...instance, status: 'Running' });
    if (instance.status === 'Error') {
      const advice = isInError(instance) ? ' Force it to stop first.' : '';
      return planned(instance, 'unknown', `The server reports the instance as Error.${advice}`);
    }
    if (change === 'stop')
      return instance.status === 'Frozen' && !isForced && rulesFor(state.server).rejectsFrozenShutdown
        ? planned(
            instance,
            'fails',
            'This server cannot shut down a frozen instance. Unfreeze it first, or force the stop.',
          )
        : stop(instance);
    const noStart = startObstacleOn(instance, instance.location, state);
    if (noStart !== null && isRunning(instance) === (change === 'restart')) {
      const result = change === 'restart' ? ' The instance is left stopped.' : '';
      return planned(instance, 'fails', `${noStart.text}${result}`, { cause: noStart.cause });
    }
    if (change === 'restart')
      return isRunning(instance)
        ? planned(instance, 'restarts', 'The instance is unavailable while it restarts.')
        : planned(instance, 'fails', 'The instance is not running.');
    if (isRunning(instance)) return planned(instance, 'fails', 'The instance is already running.');
    if (member?.status === 'Evacuated')
      return planned(instance, 'fails', `${instance.location} is evacuated.`);
    const pool = unavailablePoolOf(instance, member);
    return pool === undefined
      ? planned(instance, 'starts', `Starts on ${instance.location}.`)
      : planned(instance, 'fails', `Pool ${pool} is unavailable on ${instance.location}.`);
  });
}

/**
 * Builds the plan for a batch of instances. Rollcall sends one request per instance, in order, and stops at
 * the first error.
 */
function toPlan(
  state: PlacementState,
  instances: readonly PlacementInstance[],
  planOne: (instance: PlacementInstance) => PlannedInstance,
): Plan {
  const all = instances.map(planOne);
  const firstError = all.findIndex(({ breaksOperation }) => breaksOperation);
  const plans = all.map((plan, index) =>
    firstError !== -1 && index > firstError && plan.outcome !== 'deleted'
      ? planned(plan.instance, 'unchanged', 'The action fails before it reaches this instance.')
      : plan,
  );
  const { memoryShortfalls } = checkMemory(plans, state);
  return { instances: plans, crashes: [], failure: null, memoryShortfalls, limits: backupLimits(instances) };
}
