/** Predicts what restoring an evacuated member does to the instances that were moved or stopped. */
import { nameList } from '../problems/phrases.ts';
import { backupLimits, backupObstacle } from './backups.ts';
import { EPHEMERAL_REASON, isRunning, planned, toMember, wasRunning } from './instance.ts';
import { checkMemory } from './memory.ts';
import { crashesDaemon, methodOf } from './method.ts';
import { liveMigrationObstacle, localVolumeObstacle, sourceObstacle, targetObstacle } from './obstacles.ts';
import { inServerOrder, interruptAtError, skipAfterError } from './order.ts';
import { type PlacementRules, rulesFor } from './rules.ts';
import type { PlacementInstance, PlacementState, Plan, PlannedInstance } from './types.ts';

/** Whether a stopped instance was running until an evacuation moved it and failed to start it. */
export type IsLeftStopped = (instance: PlacementInstance) => boolean;

const WAS_RUNNING = 'The instance was running before the evacuation.';

export function planRestore(state: PlacementState, member: string, isLeftStopped?: IsLeftStopped): Plan {
  const rules = rulesFor(state.server);
  const displaced = displacedFrom(state, member);
  const moves = displaced.map((instance) => planReturn(instance, member, state, rules));
  const returns =
    rules.afterRestoreError === 'continue'
      ? moves
      : interruptAtError(moves, {
          afterError: skipAfterError,
          isParallel: false,
          allInstances: state.instances,
        });
  const failing = returns.flatMap(({ instance, breaksOperation }) => (breaksOperation ? instance : []));
  return {
    ...withLocalStarts(
      failing.length === 0 ? startAfterReturn(returns, isLeftStopped) : returns,
      state,
      member,
    ),
    crashes: displaced.filter((instance) => crashesDaemon(instance, rules)),
    failure: failing.length === 0 ? null : { at: failing, memberStatus: 'Evacuated' },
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
    const obstacle = isDeleted
      ? EPHEMERAL_REASON
      : (returnObstacle(instance, member, state, rules) ?? restartObstacle(instance, state, rules));
    return obstacle === null
      ? planColdReturn(instance, member)
      : planned(instance, 'unchanged', obstacle, { caveat: `Stays on ${instance.location}.` });
  });
  return {
    ...withLocalStarts(startAfterReturn(returns, isLeftStopped), state, member),
    crashes: [],
    failure: null,
  };
}

/** The server returns a stopped instance without starting it. Rollcall starts it once all moves have succeeded. */
const startAfterReturn = (
  returns: readonly PlannedInstance[],
  isLeftStopped?: IsLeftStopped,
): PlannedInstance[] =>
  returns.map((each) =>
    each.outcome === 'moves-stopped' && isLeftStopped?.(each.instance)
      ? { ...each, outcome: 'starts', reason: WAS_RUNNING }
      : each,
  );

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
): string | null {
  const origin = state.members.find(({ server_name }) => server_name === member);
  return (
    backupObstacle(instance) ??
    sourceObstacle(instance, state, rules) ??
    (origin ? targetObstacle(instance, origin, state, rules) : null)
  );
}

/**
 * Checks whether a local volume prevents a restart. A stopped instance's volume may still be on its original
 * member, but a running instance's volume is on its current member.
 */
const restartObstacle = (
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): string | null => (isRunning(instance) ? localVolumeObstacle(instance, state, rules) : null);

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
    );
  if (instance.ephemeral && isRunning(instance) && !isLive)
    return planned(instance, 'deleted', `${EPHEMERAL_REASON} The move then fails.`, {
      breaksOperation: true,
    });
  const obstacle =
    (isLive ? liveMigrationObstacle(instance, rules) : null) ??
    returnObstacle(instance, member, state, rules);
  if (obstacle !== null) {
    const isStoppedFirst = isRunning(instance) && !isLive && handling === 'restart';
    return planned(
      instance,
      'fails',
      isStoppedFirst ? `${obstacle} The instance is left stopped.` : obstacle,
    );
  }
  const volume = restartObstacle(instance, state, rules);
  if (volume !== null) return planned(instance, 'fails', volume, isLive ? {} : toMember(member));
  if (handling === 'unknown')
    return planned(
      instance,
      'unknown',
      `This server may fail to move an instance back while its status is ${status}. ${remedy}`,
    );
  if (handling === 'force-stop')
    return {
      ...planColdReturn(instance, member),
      caveat: `Stopped without a clean shutdown, because the status is ${status}.`,
    };
  return isLive
    ? planned(instance, 'live-migrates', method.reason, toMember(member))
    : planColdReturn(instance, member);
}

/**
 * Adds the stopped instances that stayed on the member. The server starts them first, so a failed move does
 * not affect them.
 */
function withLocalStarts(
  returns: readonly PlannedInstance[],
  state: PlacementState,
  member: string,
): Pick<Plan, 'instances' | 'memoryShortfalls' | 'limits'> {
  const starts = inServerOrder(
    state.instances.filter((each) => each.location === member && wasRunning(each)),
  ).map((instance) => planned(instance, 'starts', WAS_RUNNING));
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
  return { instances, memoryShortfalls, limits };
}
