/** Chooses the changes that an incident lists, and counts the rest. */

import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { actorOf } from '#core/domain/activity/operator.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import type { Range } from '#core/http/request/range.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { OtherChanges } from '#core/wire/review.ts';
import { type Candidate, RANKS, type Rank } from './change-line.ts';
import type { Concerns } from './concerns.ts';
import { type EventGroup, entityOf } from './event-groups.ts';

export const MAX_CHANGES = 5;
const MAX_COMMANDS = 3;
/** Any other event is routine work, such as a start or a move. */
export const EDIT_EVENT =
  /-(?:updated|rebuilt)$|^(?:instance|storage-volume)-restored$|^cluster-member-(?:added|removed|renamed)$|^(?:network|profile)-|^storage-(?:pool|volume)-(?:deleted|renamed)$/;

export const isSubjectEdit = ({ rank }: Candidate): boolean =>
  rank === 'subject-edit' || rank === 'resource-edit';

/** `events` are all that concern the incident. */
export function createRanking(
  events: readonly LifecycleEvent[],
  concerns: Concerns,
): (group: EventGroup) => Rank {
  const created = new Set(
    events.flatMap((event) => (event.action === 'instance-created' ? entityOf(event) : [])),
  );
  return (group) => {
    const [event] = group;
    // A job that is still running has been configured as well, and setup's defaults watch it.
    const isSetup = group.every((each) => created.has(entityOf(each)) && !concerns.isSubject(each));
    const hasImportant = !isSetup && group.some(concerns.isImportant);
    if (EDIT_EVENT.test(event.action) && !hasNoEffect(event) && !isSetup) {
      if (group.some(concerns.isSubject)) return 'subject-edit';
      if (group.some(concerns.isResource)) return 'resource-edit';
      return hasImportant ? 'edit' : 'other-edit';
    }
    return actorOf(event) === null ? 'automatic' : hasImportant ? 'work' : 'other-work';
  };
}

/** Within a rank, the newest are chosen. They are returned oldest first. `commands` and the authors of profiles take no edit's place. */
export function chooseChanges(
  candidates: readonly Candidate[],
  commands: readonly Candidate[],
  max: number,
): { chosen: Candidate[]; omitted: Candidate[] } {
  const authors = candidates.filter((each) => each.isProfileAuthor);
  const ranked = candidates
    .filter((each) => !each.isProfileAuthor)
    .toSorted((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) || b.line.atMs - a.line.atMs);
  const chosen = [...authors, ...ranked.slice(0, max), ...commands.slice(0, MAX_COMMANDS)];
  return {
    chosen: chosen.toSorted((a, b) => a.line.atMs - b.line.atMs),
    omitted: [...ranked.slice(max), ...commands.slice(MAX_COMMANDS)],
  };
}

/** `shortLived` counts the changes to short-lived instances. `isCut` is set if not all events were read. */
type Unranked = { isCut: boolean; shortLived?: number; creators?: string | null };

/** Returns null if every change in the range is listed. */
export function describeRest(
  range: Range,
  omitted: readonly Candidate[],
  { isCut, shortLived = 0, creators = null }: Unranked,
): OtherChanges | null {
  const count = omitted.reduce((sum, each) => sum + each.count, shortLived);
  if (count === 0 && !isCut) return null;
  const edits = omitted.filter(({ rank }) => rank.endsWith('edit')).length;
  const clause = creators === null ? 'were created and deleted' : `${creators} created and deleted`;
  const jobs = `${shortLived === count ? 'all' : 'mostly'} to instances that ${clause}`;
  return {
    ...range,
    label: isCut ? 'more changes than Rollcall reads at once' : counted(count, 'other change'),
    detail: edits > 0 ? `including ${counted(edits, 'edit')}` : shortLived > count / 2 ? jobs : null,
  };
}
