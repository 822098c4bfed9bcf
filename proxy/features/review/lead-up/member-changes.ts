/** Turns the differences between two polls of a member into lines. Their events supply the authors. */

import { describeChange } from '#core/domain/activity/change.ts';
import { actorOf, actorClause } from '#core/domain/activity/operator.ts';
import { describeMemberEdit } from '#core/domain/edits/member-config.ts';
import { isMaintenanceFailure, isMaintenanceStart } from '#core/domain/maintenance/maintenance.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { leading } from '#core/domain/text/clause.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Change, ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { type Candidate, lineOf } from './change-line.ts';
import type { Concerns } from './concerns.ts';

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
/** A fault can cause these, so they are changes only if they are known to precede it. */
export const SYMPTOMS: readonly ChangeKind[] = ['maintenance', 'leader', 'reboot', 'daemon-restart'];
export const MEMBER_CHANGES: readonly ChangeKind[] = [
  ...MEMBER_EDITS,
  ...SYMPTOMS,
  'url',
  'version',
  'kernel',
  'certificate',
];
const MAINTENANCE_EVENTS: ReadonlySet<string> = new Set([
  'cluster-member-evacuated',
  'cluster-member-restored',
]);

const isSameMoment = (event: LifecycleEvent, change: Change): boolean =>
  event.action.startsWith('cluster-member-') &&
  event.subject === change.member &&
  Math.abs(change.atMs - event.atMs) <= CONFIRMATION_MS;

/** Matches a change to its event, because only the event has the author. */
export const isEditBehind = (event: LifecycleEvent, change: Change): boolean =>
  MEMBER_EDITS.includes(change.kind) && !MAINTENANCE_EVENTS.has(event.action) && isSameMoment(event, change);

/** Returns the time of the first poll that found a difference after the event, or else of the last one before it. */
function firstShownAt(event: LifecycleEvent, changes: readonly Change[]): number | undefined {
  const own = changes.filter((change) => isEditBehind(event, change));
  return (own.find(({ atMs }) => atMs >= event.atMs) ?? own.at(-1))?.atMs;
}

function isRepeated(change: Change, changes: readonly Change[], events: readonly LifecycleEvent[]): boolean {
  const others = changes.filter((each) => each !== change && each.member === change.member);
  if (change.kind === 'daemon-restart')
    return others.some(({ kind, atMs }) => kind === 'version' && Math.abs(atMs - change.atMs) <= MINUTE_MS);
  if (change.kind !== 'maintenance' || isMaintenanceFailure(change)) return false;
  return isMaintenanceStart(change)
    ? others.some(({ kind, atMs }) => kind === 'maintenance' && atMs >= change.atMs)
    : events.some((event) => MAINTENANCE_EVENTS.has(event.action) && isSameMoment(event, change));
}

/** Both lists are sorted oldest first. */
export function memberCandidates(
  changes: readonly RecordedChange[],
  events: readonly LifecycleEvent[],
  concerns: Concerns,
  onsetMs: number,
): Candidate[] {
  return changes
    .filter((change) => !isRepeated(change, changes, events))
    .flatMap((change): Candidate[] => {
      const { id, atMs, kind, member, sinceMs } = change;
      // If the edits of several users share a poll, it is unknown who changed what.
      const actors = new Set(
        events.flatMap(
          (event) =>
            (isEditBehind(event, change) && firstShownAt(event, changes) === atMs && actorOf(event)) || [],
        ),
      );
      const actor = actors.size === 0 ? null : nameList([...actors]);
      const isAutomatic = actor === null && (kind === 'roles' || kind === 'leader');
      // A daemon that shuts down hands over its role first, which is part of the outage.
      if (isAutomatic && onsetMs - atMs < MINUTE_MS) return [];
      const text =
        kind === 'config' && actor !== null
          ? leading(actorClause(actor, `changed ${member}: ${describeMemberEdit(change)}`))
          : `${member ?? 'The cluster'} ${describeChange(change)}${actor === null ? '' : `, by ${actor}`}`;
      const isWork = kind === 'maintenance' || kind === 'leader';
      const editRank = concerns.isFailedMember(member) ? 'subject-edit' : 'edit';
      const rank = isAutomatic ? 'automatic' : isWork ? 'work' : editRank;
      return [{ line: lineOf(atMs, [{ text }], sinceMs ?? undefined), member, changeId: id, rank, count: 1 }];
    });
}
