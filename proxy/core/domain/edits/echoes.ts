/** One edit can send many events. Lists for people show it once, while the API and exports keep them all. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
import { jsonEqual } from '../members/same-listing.ts';
import { EVENT_LAG_MS, PROFILE_EDIT_MS, PROFILE_UPDATED } from './edit-events.ts';

/** Before LXD 6 and Incus 7, each member sends these. */
const FROM_EACH_MEMBER: ReadonlySet<string> = new Set(['network-updated', 'storage-pool-updated']);

export function withoutEchoes<E extends LifecycleEvent>(events: readonly E[]): E[] {
  const profiles = events.filter(({ action }) => action === PROFILE_UPDATED);
  const repeatable = events.filter(({ action }) => FROM_EACH_MEMBER.has(action));
  const isToldByProfile = ({ edit, atMs, sinceMs = atMs }: E): boolean =>
    edit?.inherited === true &&
    profiles.some(
      (profile) =>
        profile.atMs >= sinceMs - PROFILE_EDIT_MS &&
        profile.atMs <= atMs + PROFILE_EDIT_MS &&
        edit.differences.every((own) => profile.edit?.differences.some((each) => jsonEqual(each, own))),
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
