/** A member's edit is the difference between two polls. Its event supplies the author. */

import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
import { nameList } from '../problems/phrases.ts';
import { SECOND_MS } from '../time.ts';
import { EVENT_LAG_MS } from './edit-events.ts';

/** How long a poll can take to show what an event or an action did. */
export const CONFIRMATION_MS = 15 * SECOND_MS;

export const MEMBERSHIP: readonly ChangeKind[] = ['member-added', 'member-removed', 'member-renamed'];
/** Unlike a member's roles, these change only by an edit. */
const SETTINGS: readonly ChangeKind[] = ['groups', 'failure-domain', 'description', 'config'];
export const MEMBER_EDITS: readonly ChangeKind[] = [...MEMBERSHIP, 'roles', ...SETTINGS];

export const MAINTENANCE_EVENTS: ReadonlySet<string> = new Set([
  'cluster-member-evacuated',
  'cluster-member-restored',
]);

export const isSameMoment = (event: LifecycleEvent, change: Change): boolean =>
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

/** Names all users, because it is unknown who changed what if their edits share a poll. */
export function editorsOf(events: readonly LifecycleEvent[]): string | null {
  const actors = new Set(events.flatMap((event) => actorOf(event) ?? []));
  return actors.size === 0 ? null : nameList([...actors]);
}

export type AuthoredChange<C extends Change> = C & { by?: string };

/** Leaves one entry for each edit of a member's settings: the change, with the author from its event. */
export function mergeMemberEdits<C extends Change, E extends LifecycleEvent>(
  changes: readonly C[],
  events: readonly E[],
): { changes: AuthoredChange<C>[]; events: E[] } {
  const updates = events.filter(
    ({ action }) => action === 'cluster-member-updated' || action.startsWith('cluster-group-'),
  );
  const merged = new Set<E>();
  const authored = changes.map((change): AuthoredChange<C> => {
    const own = SETTINGS.includes(change.kind) ? eventsBehind(change, changes, updates) : [];
    for (const event of own) merged.add(event);
    const by = editorsOf(own);
    return by === null ? change : { ...change, by };
  });
  return { changes: authored, events: events.filter((event) => !merged.has(event)) };
}
