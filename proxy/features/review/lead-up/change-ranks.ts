/** Chooses the changes that an incident lists, and counts the rest. */

import type { Entry, EntryGroup } from '#core/domain/activity/entries/entry.ts';
import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { PROFILE_UPDATED } from '#core/domain/edits/edit-events.ts';
import { MEMBER_EDITS } from '#core/domain/edits/member-edits.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { counted, uniqueOf } from '#core/domain/summary/phrases.ts';
import type { Range } from '#core/http/request/range.ts';
import type { OtherChanges } from '#core/wire/review.ts';
import type { ChangeLine } from './change-line.ts';
import type { Concerns } from './concerns.ts';

export const MAX_CHANGES = 5;
const MAX_COMMANDS = 3;

/**
 * If there are too many changes, the later ranks give way. A `subject-edit` changes something that has a problem, and
 * a `resource-edit` a network or volume of such an instance. What the servers did by themselves is `automatic`.
 */
const RANKS = [
  'subject-edit',
  'resource-edit',
  'edit',
  'other-edit',
  'work',
  'other-work',
  'automatic',
] as const;
type Rank = (typeof RANKS)[number];

export type Candidate = ChangeLine & { rank: Rank };

const OF_HOSTS: ReadonlySet<string> = new Set([...MEMBER_EDITS, 'version', 'kernel', 'certificate']);

/** Whether it changed how something is set up, or its data. Starts, moves and the deletions of instances are work. */
export const isEdit = ({ kind, action, instances }: Entry): boolean =>
  kind === 'edit' ||
  kind === 'less-protection' ||
  (kind === 'data-removed' && (instances.length === 0 || !action.endsWith('-deleted'))) ||
  (kind !== 'routine' && (OF_HOSTS.has(action) || action.startsWith('cluster-certificate-')));

export const isSubjectEdit = ({ rank }: Candidate): boolean =>
  rank === 'subject-edit' || rank === 'resource-edit';

/** The differences of such an edit are in the entries of its instances. */
const isBareProfileEdit = ({ action, edit }: Entry): boolean =>
  action === PROFILE_UPDATED && edit === undefined;

/** `entries` are all that concern the incident. */
export function createRanking(entries: readonly Entry[], concerns: Concerns): (group: EntryGroup) => Rank {
  const created = new Set(
    entries.flatMap((each) => (each.action === 'instance-created' ? each.instances : [])),
  );
  // A job that is still running has been configured as well, and setup's defaults watch it.
  const isOfSetup = (each: Entry): boolean =>
    each.subject?.noun === 'instance' && created.has(each.subject.name) && !concerns.isSubject(each);
  return (group) => {
    const [entry] = group;
    const isSetup = group.every(isOfSetup);
    const hasImportant = !isSetup && group.some(concerns.isImportant);
    const isRestart = entry.action === 'reboot' || entry.action === 'daemon-restart';
    if ((isEdit(entry) || isRestart) && !hasNoEffect(entry) && !isSetup) {
      if (group.some(concerns.isSubject)) return 'subject-edit';
      if (group.some(concerns.isResource)) return 'resource-edit';
      return hasImportant ? 'edit' : 'other-edit';
    }
    if (entry.people.length === 0 && entry.kind !== 'host' && entry.result !== 'failed') return 'automatic';
    return hasImportant ? 'work' : 'other-work';
  };
}

/**
 * Within a rank, the newest are chosen. They are returned oldest first. `commands` take no edit's place, and neither do
 * the authors of profiles: without them, a reader would blame another author.
 */
export function chooseChanges(
  candidates: readonly Candidate[],
  commands: readonly Candidate[],
  max: number,
): { chosen: Candidate[]; omitted: Candidate[] } {
  const authors = candidates.filter(({ group }) => isBareProfileEdit(group[0]));
  const ranked = candidates
    .filter((each) => !authors.includes(each))
    .toSorted((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) || b.line.atMs - a.line.atMs);
  const chosen = [...authors, ...ranked.slice(0, max), ...commands.slice(0, MAX_COMMANDS)];
  return {
    chosen: chosen.toSorted((a, b) => a.line.atMs - b.line.atMs),
    omitted: [...ranked.slice(max), ...commands.slice(MAX_COMMANDS)],
  };
}

/** `ofJobs` are the changes to short-lived instances. Returns null if every change in the range is listed. */
export function describeRest(
  range: Range,
  omitted: readonly Candidate[],
  ofJobs: readonly Entry[] = [],
): OtherChanges | null {
  const count = omitted.reduce((sum, { group }) => sum + group.length, ofJobs.length);
  if (count === 0) return null;
  const edits = omitted.filter(({ rank }) => rank.endsWith('edit')).length;
  const creators = [...Map.groupBy(ofJobs, ({ routine }) => routine?.id).values()].map(
    (own) => own.flatMap(({ people }) => people)[0] ?? null,
  );
  const clause = creators.includes(null)
    ? 'were created and deleted'
    : `${nameList(uniqueOf(creators))} created and deleted`;
  const jobs = `${ofJobs.length === count ? 'all' : 'mostly'} to instances that ${clause}`;
  return {
    ...range,
    label: counted(count, 'other change'),
    detail: edits > 0 ? `including ${counted(edits, 'edit')}` : ofJobs.length > count / 2 ? jobs : null,
  };
}
