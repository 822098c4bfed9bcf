/** Predicts the outcome for each running instance of the failed members, with and without healing. */

import { UNKNOWN, instanceLabel } from '#core/domain/instances/instance.ts';
import {
  START_PROTECTED_REASON,
  isRunning,
  isStartProtected,
  poolsOf,
  shouldAutostart,
} from '#core/domain/placement/instance.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { ownMode } from '#features/actions/rules/method.ts';
import { hostDeviceCaveat, localVolumeObstacle } from '#features/actions/rules/obstacles.ts';
import { placementGroupOf } from '#features/actions/rules/placement-groups.ts';
import type { DownCause, InstanceImpact, Overload } from '../wire/resilience.ts';
import type { IndexedCluster } from './cluster.ts';
import { distribute } from './distribution.ts';
import type { Move } from './moves.ts';
import { type Arrival, findOverloads } from './overloads.ts';

export type Effects = { instances: InstanceImpact[]; overloads: Overload[] };

type Result = Pick<InstanceImpact, 'outcome' | 'cause' | 'reason' | 'targets'>;

const staysDown = (cause: DownCause, reason: string, targets: string[] = []): Result => ({
  outcome: 'stays-down',
  cause,
  reason,
  targets,
});

const unknown = (reason: string, targets: string[] = []): Result => ({
  outcome: 'unknown',
  cause: null,
  reason,
  targets,
});

function impactOf({ project, name, location, status }: PlacementInstance, result: Result): InstanceImpact {
  const known = status === UNKNOWN ? unknown('It is unknown whether the instance is running.') : result;
  return { project, name, member: location, ...known };
}

/** Reports a cause that is specific to the instance in preference to `cause`, because it would remain. */
export function withoutHealing(moves: readonly Move[], cause: DownCause, reason: string): Effects {
  const instances = moves
    .filter(({ instance }) => isRunning(instance))
    .map(({ instance, mobility }) =>
      impactOf(
        instance,
        mobility.kind === 'bound' ? staysDown(mobility.cause, mobility.reason) : staysDown(cause, reason),
      ),
    );
  return { instances, overloads: [] };
}

/** `doubt` is a reason why healing may not run, which makes every restart unknown. */
export function withHealing(moves: readonly Move[], cluster: IndexedCluster, doubt: string | null): Effects {
  const distribution = distribute(moves, cluster);
  const interruption = doubt ?? findInterruption(moves, distribution.targetsOf, cluster);
  const instances: InstanceImpact[] = [];
  const arrivals: Arrival[] = [];
  for (const move of moves) {
    const { instance } = move;
    // Healing also starts a stopped instance that has autostart enabled.
    if (!isRunning(instance) && !shouldAutostart(instance)) continue;
    const targets = distribution.targetsOf(move);
    const own = resultOf(move, targets, cluster);
    const result = own.outcome === 'restarts' && interruption !== null ? unknown(interruption, targets) : own;
    if (result.outcome !== 'stays-down')
      arrivals.push({ move, targets, isCertain: result.outcome === 'restarts' });
    if (!isRunning(instance)) continue;
    // A scriptlet that could not be read may choose any candidate.
    const isOpen = cluster.hasScriptlet === null && result.targets.length > 0;
    instances.push(impactOf(instance, isOpen ? { ...result, targets: [...move.candidates] } : result));
  }
  return { instances, overloads: findOverloads(arrivals, distribution, cluster) };
}

function resultOf(move: Move, targets: string[], cluster: IndexedCluster): Result {
  const { instance, mobility } = move;
  if (mobility.kind === 'bound') return staysDown(mobility.cause, mobility.reason);
  if (targets.length === 0) return staysDown('no-target', move.reason);
  if (isStartProtected(instance))
    return staysDown('start-protected', START_PROTECTED_REASON, mobility.kind === 'movable' ? targets : []);
  if (!startsAfterFailure(instance))
    return staysDown(
      'no-autostart',
      'Healing does not start an instance that has boot.autostart turned off.',
      mobility.kind === 'movable' ? targets : [],
    );
  if (mobility.kind === 'unknown') return unknown(mobility.reason);

  // cluster.evacuate=migrate moves an instance even if its devices cannot follow.
  if (ownMode(instance) !== 'auto') {
    const volume = localVolumeObstacle(instance, cluster, cluster.rules);
    if (volume !== null) return staysDown('local-storage', volume);
    const caveat = hostDeviceCaveat(instance, cluster, cluster.rules);
    if (caveat !== null) return unknown(caveat.text, targets);
  }
  const doubt = unavailablePool(instance, targets, cluster) ?? unreadConstraint(move, cluster);
  return doubt === null
    ? { outcome: 'restarts', cause: null, reason: 'The root disk is on remote storage.', targets }
    : unknown(doubt, targets);
}

/** A host failure leaves `volatile.last_state.power` at `RUNNING` for an instance that was running. */
const startsAfterFailure = (instance: PlacementInstance): boolean =>
  !isRunning(instance) ||
  shouldAutostart({ ...instance, status: 'Stopped', config: { 'volatile.last_state.power': 'RUNNING' } });

/** The server chooses a target without checking its pools. */
function unavailablePool(
  instance: PlacementInstance,
  targets: readonly string[],
  { members }: IndexedCluster,
): string | null {
  const affected = members.filter(
    ({ server_name, unavailablePools }) =>
      unavailablePools.length > 0 &&
      targets.includes(server_name) &&
      poolsOf(instance).some((pool) => unavailablePools.includes(pool)),
  );
  if (affected.length === 0) return null;
  const names = nameList(affected.map(({ server_name }) => server_name));
  return `The server may choose ${names}, where a pool of the instance is unavailable.`;
}

function unreadConstraint({ instance, candidates }: Move, cluster: IndexedCluster): string | null {
  const { rules, members } = cluster;
  if (rules.hasPlacementGroups && cluster.placementGroups === null && placementGroupOf(instance) !== '')
    return `Placement group ${placementGroupOf(instance)} could not be read. It may allow no other member.`;
  if (cluster.projects !== null || rules.projectGroups === 'ignore') return null;
  // A restriction allows one of the groups of the current member, so it matters only if that group has no
  // other candidate.
  const lost = members
    .find(({ server_name }) => server_name === instance.location)
    ?.groups.find((group) =>
      members.every(
        ({ server_name, groups }) => !groups.includes(group) || !candidates.includes(server_name),
      ),
    );
  return lost === undefined
    ? null
    : `Project ${instance.project} could not be read. It may be restricted to cluster group ${lost}, which has no other suitable member.`;
}

/** Most servers abandon healing at the first error, and every later attempt fails on the same instance. */
function findInterruption(
  moves: readonly Move[],
  targetsOf: (move: Move) => string[],
  cluster: IndexedCluster,
): string | null {
  const { afterEvacuationError, withoutTarget } = cluster.rules;
  if (afterEvacuationError === 'continue') return null;
  const failing = moves.find((move) =>
    move.candidates.length === 0
      ? move.mobility.seeksTarget && withoutTarget === 'fail'
      : move.mobility.kind !== 'bound' && unavailablePool(move.instance, targetsOf(move), cluster) !== null,
  );
  return failing === undefined
    ? null
    : `Healing may fail on ${instanceLabel(failing.instance)} before it reaches this instance.`;
}
