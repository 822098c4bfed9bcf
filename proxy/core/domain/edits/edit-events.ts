/** The events that servers send for edits. None has a key or a value. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { MINUTE_MS, SECOND_MS } from '../time.ts';

/** A server sends an event within this time of saving the edit, unless it waits for another member. */
export const EVENT_LAG_MS = 2 * SECOND_MS;
/** The members apply a profile to one instance after another. Nothing that is further apart belongs to one edit. */
export const PROFILE_EDIT_MS = 2 * MINUTE_MS;

export const INSTANCE_UPDATED = 'instance-updated';
export const INSTANCE_RESTORED = 'instance-restored';
export const PROFILE_UPDATED = 'profile-updated';
/** It changes the instances' lists of profiles, without an event for any of them. */
export const PROFILE_RENAMED = 'profile-renamed';

export const isEdit = ({ action }: LifecycleEvent): boolean =>
  action === INSTANCE_UPDATED || action === INSTANCE_RESTORED || action === PROFILE_UPDATED;

/** A project without its own profiles uses those of `default`. */
export const usesProfile = (
  { project, profiles }: Pick<Instance, 'project' | 'profiles'>,
  event: LifecycleEvent,
): boolean => profiles.includes(event.subject) && [project, 'default'].includes(event.project ?? 'default');

/** An edit of a profile in the instance's project shows that it does not use the profiles of `default`. */
export function profileEditsOf<E extends LifecycleEvent>(
  instance: Pick<Instance, 'project' | 'profiles'>,
  events: readonly E[],
): E[] {
  const edits = events.filter(({ action }) => action === PROFILE_UPDATED);
  const own = edits.filter(({ project }) => (project ?? 'default') === instance.project);
  return (own.length > 0 ? own : edits).filter((each) => usesProfile(instance, each));
}

/** Whether the instance got differences from a profile, or an echo, at about the time of the profile's event. */
export const coincidesWith = (
  { edit, atMs, sinceMs = atMs }: LifecycleEvent,
  profile: LifecycleEvent,
): boolean =>
  edit?.inherited === true &&
  profile.atMs >= sinceMs - PROFILE_EDIT_MS &&
  profile.atMs <= atMs + PROFILE_EDIT_MS;
