/** Turns the differences between two polls of a member into lines. Their events supply the authors. */

import { describeChange } from '#core/domain/activity/change.ts';
import { actorClause } from '#core/domain/activity/operator.ts';
import { describeMemberEdit } from '#core/domain/edits/member-config.ts';
import {
  MAINTENANCE_EVENTS,
  MEMBER_EDITS,
  editorsOf,
  eventsBehind,
  isSameMoment,
} from '#core/domain/edits/member-edits.ts';
import { isMaintenanceFailure, isMaintenanceStart } from '#core/domain/maintenance/maintenance.ts';
import { leading } from '#core/domain/text/clause.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Change, ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { type Candidate, lineOf } from './change-line.ts';
import type { Concerns } from './concerns.ts';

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
      const actor = editorsOf(eventsBehind(change, changes, events));
      const isAutomatic = actor === null && (kind === 'roles' || kind === 'leader');
      // A daemon that shuts down hands over its role first, which is part of the outage.
      if (isAutomatic && onsetMs - atMs < MINUTE_MS) return [];
      const text =
        kind === 'config' && actor !== null
          ? leading(actorClause(actor, `changed ${member}: ${describeMemberEdit(change)}`))
          : `${member ?? (kind === 'certificate' ? 'The server' : 'The cluster')} ${describeChange(change)}${actor === null ? '' : `, by ${actor}`}`;
      const isWork = kind === 'maintenance' || kind === 'leader';
      const editRank = concerns.isFailedMember(member) ? 'subject-edit' : 'edit';
      const rank = isAutomatic ? 'automatic' : isWork ? 'work' : editRank;
      return [{ line: lineOf(atMs, [{ text }], sinceMs ?? undefined), member, changeId: id, rank, count: 1 }];
    });
}
