/** One edit can send many events. Lists for people show it once, while the API and exports keep them all. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
import { jsonEqual } from '../members/same-listing.ts';
import { EVENT_LAG_MS, PROFILE_EDIT_MS, PROFILE_UPDATED, coincidesWith, isInherited } from './edit-events.ts';

/** Before LXD 6 and Incus 7, each member sends these. */
const FROM_EACH_MEMBER: ReadonlySet<string> = new Set(['network-updated', 'storage-pool-updated']);

export function withoutEchoes<E extends LifecycleEvent>(events: readonly E[]): E[] {
  const profiles = events.filter(({ action }) => action === PROFILE_UPDATED);
  const repeatable = events.filter(({ action }) => FROM_EACH_MEMBER.has(action));
  const isToldByProfile = (event: E): boolean =>
    profiles.some(
      (profile) =>
        coincidesWith(event, profile) &&
        event.edit?.differences.every((own) =>
          profile.edit?.differences.some((each) => jsonEqual(each, own)),
        ),
    );
  const isRepeated = (event: E): boolean => {
    const { action, source, project, location, atMs } = event;
    if (!FROM_EACH_MEMBER.has(action)) return false;
    const same = repeatable.filter(
      (each) =>
        each.source === source &&
        each.project === project &&
        (each === event || each.location !== location) &&
        Math.abs(each.atMs - atMs) <= EVENT_LAG_MS,
    );
    const actor = actorOf(event);
    const first = same.find((each) => actorOf(each) !== null && (actor ?? actorOf(each)) === actorOf(each));
    return event !== (first ?? same[0]);
  };
  return events.filter((event) => !event.edit?.merged && !isToldByProfile(event) && !isRepeated(event));
}

/** Returns one group, newest first, for the instances that got the same differences through a profile at about one time. */
export function groupInherited<E extends LifecycleEvent>(events: readonly E[]): [E, ...E[]][] {
  const groups: [E, ...E[]][] = [];
  const open = new Map<string, { group: [E, ...E[]]; ids: Set<string> }>();
  for (const event of events.filter(isInherited).toSorted((a, b) => b.atMs - a.atMs)) {
    const [key, id] = [JSON.stringify(event.edit), `${event.project} ${event.source}`];
    const same = open.get(key);
    if (same !== undefined && !same.ids.has(id) && same.group[0].atMs - event.atMs <= PROFILE_EDIT_MS) {
      same.group.push(event);
      same.ids.add(id);
    } else {
      const group: [E, ...E[]] = [event];
      open.set(key, { group, ids: new Set([id]) });
      groups.push(group);
    }
  }
  return groups;
}

/** Returns the earliest time that one of the events can have, unless all of their times are exact. */
export const sinceOf = (events: readonly LifecycleEvent[]): number | undefined =>
  events.some(({ sinceMs }) => sinceMs !== undefined)
    ? Math.min(...events.map(({ atMs, sinceMs = atMs }) => sinceMs))
    : undefined;
