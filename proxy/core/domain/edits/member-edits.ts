/** A member's edit is the difference between two polls. Its event supplies the author. */

import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
import { SECOND_MS } from '../time.ts';
import { EVENT_LAG_MS } from './edit-events.ts';

/** How long a poll can take to show what an event or an action did. */
export const CONFIRMATION_MS = 15 * SECOND_MS;

export const MEMBERSHIP: readonly ChangeKind[] = ['member-added', 'member-removed', 'member-renamed'];
export const MEMBER_EDITS: readonly ChangeKind[] = [
  ...MEMBERSHIP,
  'roles',
  'groups',
  'failure-domain',
  'description',
  'config',
];

const MAINTENANCE_EVENTS: ReadonlySet<string> = new Set([
  'cluster-member-evacuated',
  'cluster-member-restored',
]);

const isSameMoment = (event: LifecycleEvent, change: Change): boolean =>
  event.action.startsWith('cluster-member-') &&
  event.subject === change.member &&
  Math.abs(change.atMs - event.atMs) <= CONFIRMATION_MS;

const isEditBehind = (event: LifecycleEvent, change: Change): boolean =>
  MEMBER_EDITS.includes(change.kind) && !MAINTENANCE_EVENTS.has(event.action) && isSameMoment(event, change);

/** Returns the time of the first poll that found a difference after the event, or else of one that overtook it. */
function firstShownAt(event: LifecycleEvent, changes: readonly Change[]): number | undefined {
  const times = changes.filter((change) => isEditBehind(event, change)).map(({ atMs }) => atMs);
  const sorted = times.toSorted((a, b) => a - b);
  return (
    sorted.find((atMs) => atMs >= event.atMs) ?? sorted.findLast((atMs) => event.atMs - atMs <= EVENT_LAG_MS)
  );
}

/** The edit of a group changes its members without an event for any of them. */
const mayBeEditOfGroup = (change: Change, events: readonly LifecycleEvent[]): boolean =>
  change.kind === 'groups' &&
  events.some(
    ({ action, atMs }) =>
      action.startsWith('cluster-group-') && Math.abs(change.atMs - atMs) <= CONFIRMATION_MS,
  );

/** Returns the events of the edits that `change` is the first to show, oldest first. In doubt, there are none. */
export function eventsBehind<E extends LifecycleEvent>(
  change: Change,
  changes: readonly Change[],
  events: readonly E[],
): E[] {
  if (mayBeEditOfGroup(change, events)) return [];
  const found = events
    .filter((event) => isEditBehind(event, change) && firstShownAt(event, changes) === change.atMs)
    .toSorted((a, b) => a.atMs - b.atMs);
  const spanMs = (found.at(-1)?.atMs ?? 0) - (found[0]?.atMs ?? 0);
  // A save without a change sends an event too, and a poll in between would have shown the earlier edit.
  return spanMs > EVENT_LAG_MS && new Set(found.map(actorOf)).size > 1 ? [] : found;
}
