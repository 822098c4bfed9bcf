/** Compares the planned outcome of each instance with its current state. */

import { instanceLabel } from '#core/domain/instances/instance.ts';
import type { Action } from '#core/wire/action.ts';
import type { InstanceOutcome, InstancePlan } from '#core/wire/instance-plan.ts';
import type { InstanceOutcomeCounts } from '#core/wire/occurrence.ts';
import type { ListedInstance } from './acting.ts';
import { ORIGIN_KEY } from './requests.ts';

export type InstanceState = { project: string; name: string; location: string; status: string };

/** An instance and its planned outcome. `location` and `status` are the values from before the action. */
export type TrackedInstance = InstanceState & { outcome: InstanceOutcome; moves: boolean };

export function trackInstance(row: InstancePlan): TrackedInstance {
  const { project, name, location, status, outcome, target, eligible } = row;
  return { project, name, location, status, outcome, moves: target !== null || eligible.length > 0 };
}

/** The instances that count toward a run's progress. */
export const countedInstances = (plan: readonly TrackedInstance[]): TrackedInstance[] =>
  plan.filter(({ outcome }) => outcome !== 'unchanged');

export const instanceKey = ({ project, name }: Pick<InstanceState, 'project' | 'name'>): string =>
  `${project}/${name}`;

/** Instance states, keyed by `instanceKey`. */
export type InstanceStates = ReadonlyMap<string, InstanceState>;
export const indexStates = (instances: readonly InstanceState[]): InstanceStates =>
  new Map(instances.map((each) => [instanceKey(each), each]));

const NOT_RUNNING: ReadonlySet<string> = new Set(['Stopped', 'Error', '']);
/** Frozen and Ready instances count as running, as they do in LXD and Incus. */
const isRunning = ({ status }: InstanceState): boolean => !NOT_RUNNING.has(status);

/**
 * The server reports instances on an unreachable member with the status Error. Replaces those entries with
 * their last known state.
 */
export const withLastSeen = (states: InstanceStates, lastSeen: InstanceStates): InstanceStates =>
  new Map(
    [...states].map(([key, current]) => {
      const last = lastSeen.get(key);
      return [key, current.status === 'Error' && last?.location === current.location ? last : current];
    }),
  );

export function hasReachedOutcome(planned: TrackedInstance, states: InstanceStates): boolean {
  const current = states.get(instanceKey(planned));
  // LXD 5.0 moves an instance by copying, deleting and renaming it, so a missing instance may still be in transit.
  if (current === undefined) return planned.outcome === 'deleted';
  const hasMoved = current.location !== planned.location;
  switch (planned.outcome) {
    case 'stops':
      return current.status === 'Stopped';
    case 'restarts':
    case 'starts':
      return (hasMoved || !planned.moves) && isRunning(current);
    case 'live-migrates':
    case 'moves-stopped':
    case 'unknown':
    case 'fails':
      return hasMoved;
    case 'deleted':
    case 'unchanged':
      return false;
  }
}

/** Returns the display names of the instances that were running and are now stopped on the same member. */
export const stoppedInstances = (plan: readonly TrackedInstance[], states: InstanceStates): string[] =>
  plan
    .filter((before) => {
      const current = states.get(instanceKey(before));
      return isRunning(before) && current?.location === before.location && current.status === 'Stopped';
    })
    .map((each) => instanceLabel(each, [...states.values()]));

export function countChanges(
  plan: readonly TrackedInstance[],
  states: InstanceStates,
): InstanceOutcomeCounts {
  const counts = { moved: 0, stopped: stoppedInstances(plan, states).length, started: 0 };
  for (const before of plan) {
    const current = states.get(instanceKey(before));
    if (current === undefined) continue;
    if (current.location !== before.location) counts.moved += 1;
    else if (!isRunning(before) && isRunning(current)) counts.started += 1;
  }
  return counts;
}

export type MaintenanceAction = Extract<Action, { kind: 'evacuate' | 'restore' | 'move-back' }>;

export const isMaintenance = (action: Action): action is MaintenanceAction =>
  action.kind === 'evacuate' || action.kind === 'restore' || action.kind === 'move-back';

/**
 * Returns the current state of the affected instances, including those moved by an earlier attempt. Deleted
 * instances are omitted.
 */
export function placementsAfter(
  { kind, member }: MaintenanceAction,
  plan: readonly TrackedInstance[],
  listed: readonly ListedInstance[],
): InstanceState[] {
  const planned = new Set(plan.map(instanceKey));
  const isAffected = (instance: ListedInstance): boolean =>
    planned.has(instanceKey(instance)) ||
    instance.config[ORIGIN_KEY] === member ||
    (kind === 'evacuate' && instance.location === member);
  return listed
    .filter(isAffected)
    .map(({ project, name, location, status }) => ({ project, name, location, status }));
}
