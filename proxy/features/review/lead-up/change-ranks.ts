/** Chooses the earlier changes that an incident lists, and counts the rest. */

import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { actorOf } from '#core/domain/activity/operator.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { EarlierChange, OtherChanges } from '#core/wire/review.ts';
import type { Concerns } from './concerns.ts';
import { type EventGroup, entityOf } from './event-groups.ts';

const MAX_CHANGES = 5;
/** Any other event is routine work, such as a start or a move. */
const EDIT_EVENT =
  /-(?:updated|rebuilt)$|^(?:instance|storage-volume)-restored$|^cluster-member-(?:added|removed|renamed)$|^(?:network|profile)-|^storage-(?:pool|volume)-(?:deleted|renamed)$/;

/** If there are too many changes, the later ranks give way. What the servers did by themselves is `automatic`. */
const RANKS = ['edit', 'other-edit', 'work', 'other-work', 'automatic'] as const;
type Rank = (typeof RANKS)[number];

/** `count` is the number of changes that the line stands for. */
export type Candidate = Pick<EarlierChange, 'atMs' | 'text'> &
  Partial<EarlierChange> & { rank: Rank; count: number };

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
    if (EDIT_EVENT.test(event.action) && !hasNoEffect(event) && !isSetup)
      return hasImportant ? 'edit' : 'other-edit';
    return actorOf(event) === null ? 'automatic' : hasImportant ? 'work' : 'other-work';
  };
}

/** Within a rank, the newest are chosen. They are returned oldest first. */
export function chooseChanges(candidates: readonly Candidate[]): {
  earlierChanges: EarlierChange[];
  omitted: Candidate[];
} {
  const ranked = candidates.toSorted(
    (a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) || b.atMs - a.atMs,
  );
  const earlierChanges = ranked
    .slice(0, MAX_CHANGES)
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ rank: _rank, count: _count, ...entry }) => ({
      witnessed: true,
      visibleAtMs: entry.atMs,
      level: null,
      problems: [],
      ...entry,
    }));
  return { earlierChanges, omitted: ranked.slice(MAX_CHANGES) };
}

/** `shortLived` counts the changes to short-lived instances. Returns null if every change is listed. */
export function describeRest(
  omitted: readonly Candidate[],
  shortLived: number,
  creators: string | null,
): Pick<OtherChanges, 'label' | 'detail'> | null {
  const count = omitted.reduce((sum, each) => sum + each.count, shortLived);
  if (count === 0) return null;
  const edits = omitted.filter(({ rank }) => rank === 'edit' || rank === 'other-edit').length;
  const clause = creators === null ? 'were created and deleted' : `${creators} created and deleted`;
  const jobs = `${shortLived === count ? 'all' : 'mostly'} to instances that ${clause}`;
  return {
    label: counted(count, 'other change'),
    detail: edits > 0 ? `including ${counted(edits, 'edit')}` : shortLived > count / 2 ? jobs : null,
  };
}
