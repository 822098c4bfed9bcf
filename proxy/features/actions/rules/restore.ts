/** Predicts what restoring an evacuated member does to the instances that were moved or stopped. */

import {
  EPHEMERAL_REASON,
  START_PROTECTED_REASON,
  isInError,
  isRunning,
  isStartProtected,
  planned,
  toMember,
  wasRunning,
} from '#core/domain/placement/instance.ts';
import { checkMemory } from '#core/domain/placement/memory.ts';
import { type PlacementRules, rulesFor } from '#core/domain/placement/rules.ts';
import type {
  Obstacle,
  PlacementInstance,
  PlacementState,
  Plan,
  PlannedInstance,
} from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { backupLimits, backupObstacle } from './backups.ts';
import { withErrorState } from './in-error.ts';
import { crashesDaemon, methodOf } from './method.ts';
import {
  liveMigrationObstacle,
  localVolumeObstacle,
  obstacleOf,
  sourceObstacle,
  startObstacle,
  startObstacleOn,
  targetObstacle,
} from './obstacles.ts';
import { inServerOrder, interruptAtError, skipAfterError } from './order.ts';

/** Whether a stopped instance was running until an evacuation or restore moved it and failed to start it. */
export type IsLeftStopped = (instance: PlacementInstance) => boolean;

const WAS_RUNNING = 'The instance was running before the evacuation.';

export function planRestore(state: PlacementState, member: string, isLeftStopped?: IsLeftStopped): Plan {
  const rules = rulesFor(state.server);
  const displaced = displacedFrom(state, member);
  const moves = displaced.map((instance) => planReturn(instance, member, state, rules));
  const interruption = {
    afterError: skipAfterError,
    isUnordered: !rules.restoresInOrder,
    allInstances: state.instances,
  };
  const local = stoppedOn(state, member).map((instance) => planStart(instance, member, state));
  const starts = rules.restoresLocalFirst ? interruptAtError(local, interruption) : local;
  const failsBeforeMoves = rules.restoresLocalFirst && starts.some(({ breaksOperation }) => breaksOperation);
  const returns = failsBeforeMoves
    ? moves.map((plan) => skipAfterError(plan, 'The restore fails before it moves any instance.'))
    : rules.afterRestoreError === 'continue'
      ? moves
      : interruptAtError(moves, interruption);
  const failing = [...starts, ...returns].flatMap(({ instance, breaksOperation }) =>
    breaksOperation ? instance : [],
  );
  return {
    ...combine(
      starts,
      failing.length === 0 ? startAfterReturn(returns, isLeftStopped) : returns,
      state,
      member,
    ),
    crashes: displaced.filter((instance) => crashesDaemon(instance, rules)),
    failure: failing.length === 0 ? null : { at: failing, memberStatus: rules.statusAfterFailedRestore },
  };
}

/**
 * Plans the `move-back` action, in which Rollcall itself stops, moves and starts each instance instead of
 * using the server's restore.
 */
export function planMoveBack(state: PlacementState, member: string, isLeftStopped?: IsLeftStopped): Plan {
  const rules = rulesFor(state.server);
  const returns = displacedFrom(state, member).map((instance) => {
    const isDeleted = instance.ephemeral && isRunning(instance);
    if (isInError(instance)) return planned(instance, 'unchanged', 'The instance may still be running.');
    const obstacle = isDeleted
      ? EPHEMERAL_REASON
      : (returnObstacle(instance, member, state, rules) ?? restartObstacle(instance, state, rules))?.text;
    return obstacle === undefined
      ? planColdReturn(instance, member)
      : planned(instance, 'unchanged', obstacle, {
          caveat: { kind: 'stays', text: `Stays on ${instance.location}.` },
        });
  });
  const starts = stoppedOn(state, member, isLeftStopped).map((instance) =>
    startIfAllowed(planned(instance, 'unchanged', WAS_RUNNING)),
  );
  return {
    ...combine(starts, startAfterReturn(returns, isLeftStopped), state, member),
    crashes: [],
    failure: null,
  };
}

/** Rollcall starts an instance that the server returns without starting it, once all moves have succeeded. */
const startAfterReturn = (
  returns: readonly PlannedInstance[],
  isLeftStopped?: IsLeftStopped,
): PlannedInstance[] =>
  returns.map((each) =>
    each.outcome === 'moves-stopped' && isLeftStopped?.(each.instance) ? startIfAllowed(each) : each,
  );

const startIfAllowed = (plan: PlannedInstance): PlannedInstance =>
  isStartProtected(plan.instance)
    ? { ...plan, caveat: { kind: 'start-protected', text: `Stays stopped. ${START_PROTECTED_REASON}` } }
    : { ...plan, outcome: 'starts', reason: WAS_RUNNING };

/** The instances that an evacuation stopped in place, or that a restore returned and failed to start. */
const stoppedOn = (
  { instances }: PlacementState,
  member: string,
  isLeftStopped?: IsLeftStopped,
): PlacementInstance[] =>
  inServerOrder(
    instances.filter(
      (each) =>
        each.location === member &&
        (wasRunning(each) || (each.status === 'Stopped' && isLeftStopped?.(each))),
    ),
  );

function planStart(instance: PlacementInstance, member: string, state: PlacementState): PlannedInstance {
  const noStart = startObstacleOn(instance, member, state);
  if (noStart === null) return planned(instance, 'starts', WAS_RUNNING);
  const { cause, text } = noStart;
  const advice = cause === 'start-protected' ? ' Unset it before the restore.' : '';
  return planned(instance, 'fails', `${text}${advice}`, { cause });
}

const displacedFrom = ({ instances }: PlacementState, member: string): PlacementInstance[] =>
  inServerOrder(
    instances.filter(
      ({ location, config }) => location !== member && config['volatile.evacuate.origin'] === member,
    ),
  );

function returnObstacle(
  instance: PlacementInstance,
  member: string,
  state: PlacementState,
  rules: PlacementRules,
): Obstacle | null {
  const origin = state.members.find(({ server_name }) => server_name === member);
  return (
    obstacleOf('backup', backupObstacle(instance)) ??
    sourceObstacle(instance, state, rules) ??
    (origin ? obstacleOf('target', targetObstacle(instance, origin, state, rules)) : null)
  );
}

/**
 * Checks what prevents a restart. A stopped instance's volume may still be on its original
 * member, but a running instance's volume is on its current member.
 */
const restartObstacle = (
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): Obstacle | null =>
  isRunning(instance)
    ? (startObstacle(instance) ?? obstacleOf('local-volume', localVolumeObstacle(instance, state, rules)))
    : null;

const planColdReturn = (instance: PlacementInstance, member: string): PlannedInstance =>
  planned(
    instance,
    isRunning(instance) ? 'restarts' : 'moves-stopped',
    `Evacuated from ${member}.`,
    toMember(member),
  );

export function planReturn(
  instance: PlacementInstance,
  member: string,
  state: PlacementState,
  rules: PlacementRules,
): PlannedInstance {
  const method = methodOf(instance, 'auto', state, rules);
  const isLive = method.kind === 'live-migrate' && isRunning(instance);
  const { status } = instance;
  const handling = !isLive && ['Ready', 'Frozen'].includes(status) ? rules.readyOrFrozenInRestore : 'restart';
  const remedy = `${status === 'Frozen' ? 'Unfreeze' : 'Stop'} it before the restore.`;
  if (handling === 'fail')
    return planned(
      instance,
      'fails',
      `This server cannot move an instance back while its status is ${status}. ${remedy}`,
      { cause: 'status' },
    );
  if (instance.ephemeral && isRunning(instance) && !isLive)
    return planned(instance, 'deleted', `${EPHEMERAL_REASON} The move then fails.`, {
      breaksOperation: true,
      cause: 'ephemeral',
    });
  const obstacle =
    (isLive ? liveMigrationObstacle(instance, rules) : null) ??
    returnObstacle(instance, member, state, rules);
  if (obstacle !== null) {
    const isStoppedFirst = isRunning(instance) && !isLive && handling === 'restart';
    return planned(
      instance,
      'fails',
      isStoppedFirst ? `${obstacle.text} The instance is left stopped.` : obstacle.text,
      { cause: obstacle.cause },
    );
  }
  const noStart = restartObstacle(instance, state, rules);
  if (noStart !== null) {
    const { cause, text } = noStart;
    return isLive
      ? planned(instance, 'fails', text, { cause })
      : planned(instance, 'fails', `${text} The instance is left stopped.`, { cause, ...toMember(member) });
  }
  if (rules.restoreStartsLeftStopped && wasRunning(instance)) {
    const start = { ...planStart(instance, member, state), ...toMember(member) };
    return start.breaksOperation ? start : { ...start, startedByServer: true };
  }
  if (handling === 'unknown')
    return planned(
      instance,
      'unknown',
      `This server may fail to move an instance back while its status is ${status}. ${remedy}`,
      { cause: 'status' },
    );
  if (handling === 'force-stop')
    return {
      ...planColdReturn(instance, member),
      caveat: {
        kind: 'forced-stop',
        text: `Stopped without a clean shutdown, because the status is ${status}.`,
      },
    };
  return isLive
    ? planned(instance, 'live-migrates', method.reason, toMember(member))
    : planColdReturn(instance, member);
}

function combine(
  starts: readonly PlannedInstance[],
  returns: readonly PlannedInstance[],
  state: PlacementState,
  member: string,
): Pick<Plan, 'instances' | 'memoryShortfalls' | 'limits'> {
  const instances = [...starts, ...returns];
  const { memoryShortfalls, limits } = checkMemory(instances, state);
  limits.push(...backupLimits(returns.map(({ instance }) => instance)));
  // The server lists the instances of an unreachable member as Error, without their configuration.
  const unreadable = state.instances.filter(
    ({ location, status, config }) =>
      location !== member && status === 'Error' && Object.keys(config).length === 0,
  );
  if (unreadable.length > 0) {
    const members = nameList([...new Set(unreadable.map(({ location }) => location))]);
    const text = `The instances on ${members} could not be read. Any of them that came from ${member} cannot be moved back now.`;
    limits.unshift({ kind: 'unreadable-instances', text, major: true });
  }
  return { instances: instances.map(withErrorState), memoryShortfalls, limits };
}
