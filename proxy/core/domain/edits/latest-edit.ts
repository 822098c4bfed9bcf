/** Finds the last edit of an instance before it failed. */

import type { AccountProblem } from '#core/wire/account.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { actorOf } from '../activity/operator.ts';
import { instanceOf } from '../instances/instance-events.ts';
import { instanceId } from '../instances/instance.ts';
import { instanceRefOf } from '../problems/kind.ts';
import { EVENT_LAG_MS, PROFILE_UPDATED, coincidesWith, isEdit, profileEditsOf } from './edit-events.ts';
import { recentFromMs } from './failures.ts';
import { type ResourceUser, isResourceEdit, usesResource } from './resource-events.ts';

type KnownInstance = Pick<Instance, 'project' | 'name' | 'profiles' | 'createdAtMs' | 'lastUsedAtMs'> &
  ResourceUser;

/** What Rollcall has in memory. The events can be in any order, and can repeat. */
export type EditEvidence = { events: readonly LifecycleEvent[]; instances: readonly KnownInstance[] };

/** `event` is that of the instance, its network or its volume. If it came through a profile, `profiles` has the edits of its profiles at that time. */
export type LatestEdit = { failure: AccountProblem; event: LifecycleEvent; profiles: LifecycleEvent[] };

export const RESTORED = 'instance-restored';
const CREATED = 'instance-created';
const STARTED = 'instance-started';
/** Before these, the name belonged to another instance or to none. */
const NAME_CHANGES: ReadonlySet<string> = new Set([CREATED, 'instance-deleted', 'instance-renamed']);

/** Whether `latestEdits` uses this kind of event. */
export const isEvidence = (event: LifecycleEvent): boolean =>
  isEdit(event) || event.action === STARTED || NAME_CHANGES.has(event.action);

export function instanceIdOf(event: LifecycleEvent): string | null {
  const instance = instanceOf(event);
  return instance && instanceId(instance);
}

/** A restore replaces the instance's files, even if its configuration stays the same. */
const hasEffect = ({ action, edit }: LifecycleEvent): boolean =>
  action === RESTORED || (edit !== undefined && edit.differences.length > 0);

/** Returns the time before which edits concern another instance of this name, or set up this one. */
function inServiceFromMs(
  failure: AccountProblem,
  own: readonly LifecycleEvent[],
  instance: KnownInstance | undefined,
): number {
  const named = own.findLast(({ action }) => NAME_CHANGES.has(action));
  const createdAtMs = Math.max(
    instance?.createdAtMs ?? 0,
    own.findLast(({ action }) => action === CREATED)?.atMs ?? 0,
  );
  if (createdAtMs < recentFromMs(failure)) return named?.atMs ?? 0;
  const firstStart = own.find(({ action, atMs }) => action === STARTED && atMs >= createdAtMs);
  const startedAtMs = firstStart?.atMs ?? instance?.lastUsedAtMs ?? createdAtMs;
  return Math.max(named?.atMs ?? 0, createdAtMs, startedAtMs);
}

/**
 * A profile's event follows those of its instances, and waits for slow members. So the first one after the failure
 * counts if the instance's `event` was still waiting for one.
 */
function madeBefore(
  failure: AccountProblem,
  event: LifecycleEvent,
  profiles: readonly LifecycleEvent[],
): LifecycleEvent[] {
  const near = profiles.filter((each) => coincidesWith(event, each));
  const earlier = near.filter(({ atMs }) => atMs <= failure.startedAtMs);
  const hasArrived = earlier.some(({ atMs }) => atMs >= (event.sinceMs ?? event.atMs) - EVENT_LAG_MS);
  return hasArrived ? earlier : near.slice(0, earlier.length + 1);
}

/** Returns one entry for each failure that has a recent edit. */
export function latestEdits(
  failures: readonly AccountProblem[],
  { events, instances }: EditEvidence,
): LatestEdit[] {
  const oldestFirst = events.toSorted((a, b) => a.atMs - b.atMs);
  const eventsById = Map.groupBy(oldestFirst, instanceIdOf);
  const instancesById = new Map(instances.map((each) => [instanceId(each), each]));
  const profileEdits = oldestFirst.filter(({ action }) => action === PROFILE_UPDATED);
  // The other members repeat such an event without its author.
  const resourceEdits = oldestFirst.filter((each) => isResourceEdit(each) && actorOf(each) !== null);
  return failures.flatMap((failure) => {
    const id = instanceId(instanceRefOf(failure));
    const [own, instance] = [eventsById.get(id) ?? [], instancesById.get(id)];
    const fromMs = inServiceFromMs(failure, own, instance);
    // The server applies an edit before it sends the event, so a lower limit can kill the instance first.
    const toMs = failure.startedAtMs + EVENT_LAG_MS;
    const mayPrecede = ({ atMs, sinceMs = atMs }: LifecycleEvent): boolean =>
      atMs >= recentFromMs(failure) && sinceMs >= fromMs && sinceMs <= toMs;
    const event = own.findLast((each) => hasEffect(each) && mayPrecede(each));
    const later =
      instance && resourceEdits.findLast((each) => usesResource(instance, each) && mayPrecede(each));
    // An edit of the instance can also update its root volume.
    if (later && (event === undefined || later.atMs > event.atMs + EVENT_LAG_MS))
      return { failure, event: later, profiles: [] };
    if (event === undefined) return [];
    const profiles = instance ? profileEditsOf(instance, profileEdits) : [];
    return { failure, event, profiles: madeBefore(failure, event, profiles) };
  });
}
