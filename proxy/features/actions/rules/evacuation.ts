/** Predicts what evacuating a member does to each of its instances. */

import {
  EPHEMERAL_REASON,
  isRunning,
  isStartProtected,
  planned,
  plannedStop,
  shouldAutostart,
} from '#core/domain/placement/instance.ts';
import { checkMemory } from '#core/domain/placement/memory.ts';
import { type PlacementRules, rulesFor } from '#core/domain/placement/rules.ts';
import type {
  Caveat,
  EvacuationMode,
  Obstacle,
  PlacementInstance,
  PlacementState,
  Plan,
  PlannedInstance,
} from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { backupLimits } from './backups.ts';
import { candidatesFor, clusterGroupOf } from './eligibility.ts';
import { withErrorState } from './in-error.ts';
import { type Method, crashesDaemon, methodOf } from './method.ts';
import {
  hostDeviceCaveat,
  liveMigrationObstacle,
  localVolumeObstacle,
  obstacleOf,
  sourceObstacle,
  startObstacle,
  targetObstacle,
} from './obstacles.ts';
import {
  bootOrderLimits,
  inServerOrder,
  interruptAtError,
  isOrderKnown,
  parallelMovesOn,
  skipAfterError,
} from './order.ts';
import { applyPlacementGroup, placementGroupOf } from './placement-groups.ts';
import { type TargetPredictor, createTargetPredictor } from './targets.ts';

export function planEvacuation(state: PlacementState, member: string, mode: EvacuationMode): Plan {
  const rules = rulesFor(state.server);
  const instances = inServerOrder(state.instances.filter(({ location }) => location === member));
  const parallelMoves = parallelMovesOn(
    state.members.find(({ server_name }) => server_name === member),
    rules,
  );
  const predictor = createTargetPredictor(state.instances, parallelMoves);
  const methodFor = (instance: PlacementInstance): Method => methodOf(instance, mode, state, rules);
  const leaving = instances.filter((instance) => methodFor(instance).kind !== 'stop');

  const uninterrupted: PlannedInstance[] = [];
  for (const instance of instances) {
    const later = leaving.slice(leaving.indexOf(instance) + 1);
    const laterMoves = later.filter(
      (other, index) =>
        !rules.evacuatesInOrder || index < parallelMoves - 1 || !isOrderKnown(instance, other),
    ).length;
    const context = { state, rules, predictor, laterMoves, earlier: uninterrupted };
    uninterrupted.push(planInstance(instance, methodFor(instance), context));
  }

  const stopAfterError = (plan: PlannedInstance, reason: string): PlannedInstance => {
    const { kind } = methodFor(plan.instance);
    if (kind === 'stop') return plan;
    return kind === 'live-migrate' ? skipAfterError(plan, reason) : plannedStop(plan.instance, reason);
  };
  const plans =
    rules.afterEvacuationError === 'continue'
      ? uninterrupted
      : interruptAtError(uninterrupted, {
          afterError: rules.afterEvacuationError === 'skip' ? skipAfterError : stopAfterError,
          isUnordered: parallelMoves > 1,
          allInstances: state.instances,
        });

  const crashes = instances.filter((instance) => crashesDaemon(instance, rules));
  const failing = plans.flatMap(({ instance, breaksOperation }) => (breaksOperation ? instance : []));
  const { memoryShortfalls, limits } = checkMemory(plans, state, predictor.maxUncertainMoves);
  return {
    instances: plans.map(withErrorState),
    crashes,
    failure: failing.length === 0 ? null : { at: failing, memberStatus: rules.statusAfterFailedEvacuation },
    memoryShortfalls,
    limits: [
      ...unreadInputs(leaving, state, rules),
      ...backupLimits(leaving),
      ...(rules.followsBootOrder ? bootOrderLimits(plans) : []),
      ...limits,
    ],
  };
}

type Context = {
  state: PlacementState;
  rules: PlacementRules;
  predictor: TargetPredictor;
  laterMoves: number;
  earlier: readonly PlannedInstance[];
};

function planInstance(instance: PlacementInstance, method: Method, context: Context): PlannedInstance {
  const { state, rules, predictor, laterMoves, earlier } = context;
  if (method.kind === 'stop') return plannedStop(instance, method.reason);
  const isLive = method.kind === 'live-migrate' && isRunning(instance);
  const isDeleted = instance.ephemeral && isRunning(instance) && !isLive;
  if (method.kind === 'unknown')
    return isDeleted
      ? planned(instance, 'deleted', EPHEMERAL_REASON)
      : planned(instance, 'unknown', method.reason, { cause: 'unknown-method' });

  const { members, reason } = candidatesFor(instance, state, rules);
  if (members.length === 0) return planWithoutTarget(instance, isLive, reason, rules);
  const names = members.map(({ server_name }) => server_name);
  const grouped = rules.hasPlacementGroups
    ? applyPlacementGroup(instance, names, state, earlier)
    : { members: names, isForced: false };
  if (grouped.members.length === 0)
    return planWithoutTarget(
      instance,
      isLive,
      `Placement group ${placementGroupOf(instance)} allows no other member.`,
      rules,
    );

  if (isDeleted)
    return planned(instance, 'deleted', `${EPHEMERAL_REASON} The move then fails.`, {
      breaksOperation: true,
      cause: 'ephemeral',
    });
  const obstacle =
    (isLive ? liveMigrationObstacle(instance, rules) : null) ?? sourceObstacle(instance, state, rules);
  if (obstacle !== null) return planFailure(instance, isLive, obstacle);

  const choice = {
    candidates: grouped.members,
    laterMoves,
    isForced: grouped.isForced || state.hasScriptlet !== false,
  };
  const possibleTargets = predictor.possibleTargets(choice);
  const autostarts =
    rules.autostartsOnTarget === 'always' ||
    (rules.autostartsOnTarget === 'unless-live' && method.kind === 'migrate');
  const isSkipped = isStartProtected(instance) && !rules.autostartsProtected;
  const startsOnTarget = isRunning(instance) || (autostarts && shouldAutostart(instance) && !isSkipped);
  // The server chooses a target without checking whether the move can succeed, so check every candidate.
  const obstacles = new Map(
    members.map((each) => [each.server_name, targetObstacle(instance, each, state, rules, startsOnTarget)]),
  );
  const eligible = grouped.members.filter((name) => obstacles.get(name) === null);
  const failingTargets = possibleTargets.filter((name) => !eligible.includes(name));
  const problem = `${nameList(failingTargets)}. ${obstacles.get(failingTargets[0] ?? '')}`;
  if (failingTargets.length === possibleTargets.length)
    return planFailure(instance, isLive, { cause: 'target', text: `The server chooses ${problem}` });
  predictor.recordMove(choice, possibleTargets);
  if (failingTargets.length > 0)
    return planned(instance, 'unknown', `The evacuation fails if the server chooses ${problem}`, {
      eligible,
      cause: 'target',
    });

  const caveat = hostDeviceCaveat(instance, state, rules) ?? groupCaveat(instance, possibleTargets, state);
  const move = { eligible, possibleTargets, caveat };
  if (!startsOnTarget) return planned(instance, 'moves-stopped', method.reason, move);
  const noStart =
    startObstacle(instance) ?? obstacleOf('local-volume', localVolumeObstacle(instance, state, rules));
  if (noStart !== null)
    return isLive
      ? planFailure(instance, isLive, noStart)
      : planned(instance, 'fails', `${noStart.text} It moves and is left stopped.`, {
          eligible,
          possibleTargets,
          cause: noStart.cause,
        });
  return isRunning(instance)
    ? planned(instance, isLive ? 'live-migrates' : 'restarts', method.reason, move)
    : planned(
        instance,
        'starts',
        'Autostart is enabled, so the server starts the instance after the move.',
        move,
      );
}

function planWithoutTarget(
  instance: PlacementInstance,
  isLive: boolean,
  reason: string,
  { withoutTarget }: PlacementRules,
): PlannedInstance {
  if (withoutTarget === 'fail') {
    const stopped = plannedStop(instance, reason);
    return stopped.outcome === 'deleted' && !isLive
      ? { ...stopped, breaksOperation: true, cause: 'no-target' }
      : planFailure(instance, isLive, { cause: 'no-target', text: reason });
  }
  if (!isLive || withoutTarget === 'stop') return plannedStop(instance, reason);
  const text = `Keeps running on ${instance.location}, although the evacuation succeeds.`;
  return planned(instance, 'unchanged', reason, { caveat: { kind: 'keeps-running', text } });
}

function planFailure(
  instance: PlacementInstance,
  isLive: boolean,
  { cause, text }: Obstacle,
): PlannedInstance {
  if (!isRunning(instance)) return planned(instance, 'fails', text, { cause });
  const result = isLive ? 'The instance keeps running.' : 'The instance is left stopped.';
  return planned(instance, 'fails', `${text} ${result}`, { cause, keepsRunning: isLive });
}

/**
 * Warns if the instance may leave its cluster group. LXD stores the group name without the `@` prefix that
 * its evacuation code expects, so the group is ignored.
 */
function groupCaveat(
  instance: PlacementInstance,
  targets: readonly string[],
  state: PlacementState,
): Caveat | null {
  const group = clusterGroupOf(instance);
  const mayLeave = state.members.some(
    ({ server_name, groups }) => targets.includes(server_name) && !groups.includes(group),
  );
  return group !== '' && mayLeave
    ? {
        kind: 'leaves-group',
        text: `May move out of cluster group ${group}, because this server ignores the group during an evacuation.`,
      }
    : null;
}

function unreadInputs(
  leaving: readonly PlacementInstance[],
  state: PlacementState,
  rules: PlacementRules,
): Plan['limits'] {
  if (leaving.length === 0) return [];
  const usesNetwork = ({ expanded_devices }: PlacementInstance): boolean =>
    Object.values(expanded_devices).some(({ network }) => network !== undefined);
  return [
    state.hasScriptlet === true && {
      kind: 'scriptlet',
      text: 'A placement scriptlet chooses the targets. Rollcall cannot predict its choice, and it may reject an instance.',
      major: true,
    },
    state.hasScriptlet === null && {
      kind: 'scriptlet',
      text: 'The server configuration could not be read, so it is unknown whether a placement scriptlet chooses the targets.',
      major: true,
    },
    state.projects === null &&
      rules.projectGroups !== 'ignore' && {
        kind: 'projects',
        text: 'The projects could not be read. Their restrictions may leave instances without a target.',
        major: true,
      },
    state.placementGroups === null &&
      rules.hasPlacementGroups &&
      leaving.some((each) => placementGroupOf(each) !== '') && {
        kind: 'placement-groups',
        text: 'The placement groups could not be read. They may leave instances without a target.',
        major: true,
      },
    state.networks === null &&
      !rules.migratesPhysicalNetwork &&
      leaving.some(usesNetwork) && {
        kind: 'networks',
        text: 'The networks could not be read. This preview assumes that no instance uses a physical network, which would prevent a move.',
        major: false,
      },
  ].filter((limit) => limit !== false);
}
