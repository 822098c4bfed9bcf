/**
 * Gives each difference to the event of the edit that made it. In doubt, it stays an entry of its own, without an author.
 * A difference that comes from a profile never has one: the profile's own event says who edited the profile.
 */

import type { Difference, Edit } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
import { bisect } from '../time-index.ts';
import {
  INSTANCE_RESTORED,
  PROFILE_EDIT_MS,
  PROFILE_RENAMED,
  PROFILE_UPDATED,
  usesProfile,
} from './edit-events.ts';
import {
  MERGED,
  type Comparison,
  type EditRecord,
  type ObservedEvent,
  EVENTS_CHECKED,
  byTime,
  hasDifferences,
  isComparison,
  isEditRecord,
  isNear,
  subjectIdOf,
  userOf,
} from './evidence.ts';
import { type ProfileUsersAt, matchInstance } from './join-instance.ts';

/** An event depends on the comparisons near it, and they depend on the other events near them. */
export const JOIN_REACH_MS = 2 * PROFILE_EDIT_MS;

export type JoinedEdits = {
  /** Returns one of the events as users and programs get it, or null for a comparison that others stand for. */
  shown<E extends ObservedEvent>(event: E): Omit<E, 'evidence'> | null;
  /** Returns the events that got the differences of a comparison. */
  carriersOf(comparison: ObservedEvent): ObservedEvent[];
};

type Renaming = { event: EditRecord; difference: Difference | null };

/** Finds the rename behind a changed list of profiles. `difference` is null if the list has changed in other ways too. */
function renamingOf(comparison: Comparison, renames: readonly EditRecord[]): Renaming | undefined {
  const lists = comparison.edit?.differences.find(({ key }) => key === 'profiles');
  if (lists === undefined) return undefined;
  const [before = [], after = []] = [lists.before, lists.after].map((list) => list?.split(' '));
  const added = {
    project: comparison.project ?? 'default',
    profiles: after.filter((name) => !before.includes(name)),
  };
  const event = renames.find(
    (each) =>
      usesProfile(added, each) && each.evidence.atMs >= comparison.sinceMs && isNear(each, comparison),
  );
  if (event === undefined) return undefined;
  const former = before[after.indexOf(event.subject)];
  const isRename =
    former !== undefined &&
    before.map((name) => (name === former ? event.subject : name)).join(' ') === lists.after;
  return { event, difference: isRename ? { ...lists, before: former, after: event.subject } : null };
}

/**
 * Treats a reading whose events may never have arrived like one that was taken while the socket was closed.
 * `deliveredUntil` has the last check of each socket, by the time at which it was opened.
 */
function withKnownDelivery(
  record: EditRecord,
  deliveredUntil: ReadonlyMap<number | undefined, number>,
): EditRecord {
  const untilMs = deliveredUntil.get(record.evidence.listeningSinceMs);
  if (!record.evidence.awaitsEvents || (untilMs !== undefined && untilMs >= record.atMs)) return record;
  const { listeningSinceMs: _listeningSinceMs, ...evidence } = record.evidence;
  return { ...record, evidence };
}

/** `events` are sorted oldest first. The instances of one reading share the result if they have the same profiles. */
function indexProfileUsers(events: readonly EditRecord[]): ProfileUsersAt {
  const known = new Map<string, ReadonlySet<string>>();
  const indexAfter = (atMs: number): number => bisect(events, ({ evidence }) => evidence.atMs > atMs);
  return ({ atMs, project, evidence: { profiles = [] } }) => {
    const key = `${atMs} ${project} ${profiles.join(' ')}`;
    const users =
      known.get(key) ??
      new Set(
        events
          .slice(indexAfter(atMs - PROFILE_EDIT_MS), indexAfter(atMs + PROFILE_EDIT_MS))
          .filter((each) => usesProfile({ project: project ?? 'default', profiles }, each))
          .map(userOf),
      );
    known.set(key, users);
    return users;
  };
}

/** The result does not depend on the order of `events`. */
export function joinEdits(events: readonly ObservedEvent[]): JoinedEdits {
  const observed = events.filter(isEditRecord).toSorted(byTime);
  const deliveredUntil = new Map(
    observed
      .filter(({ action }) => action === EVENTS_CHECKED)
      .map(({ evidence }) => [evidence.listeningSinceMs, evidence.atMs]),
  );
  const records = observed.map((each) => withKnownDelivery(each, deliveredUntil));
  const having = (action: string): EditRecord[] => records.filter((each) => each.action === action);
  const [profileUsersAt, renames] = [indexProfileUsers(having(PROFILE_UPDATED)), having(PROFILE_RENAMED)];
  /** Null stands for a comparison that is not shown. */
  const edits = new Map<ObservedEvent, Edit | null>();
  const carriers = new Map<ObservedEvent, EditRecord[]>();
  const carry = (comparison: ObservedEvent, event: EditRecord): void =>
    void carriers.set(comparison, [...(carriers.get(comparison) ?? []), event]);
  const give = (comparison: Comparison, event: EditRecord, edit: Edit): void => {
    edits.set(event, edit).set(comparison, null);
    carry(comparison, event);
  };

  /** Returns what is left to explain, or null if no author can be named. */
  const withoutRenaming = (comparison: Comparison): Comparison | null => {
    const renaming = renamingOf(comparison, renames);
    if (renaming === undefined || comparison.edit === undefined) return comparison;
    if (renaming.difference === null) return null;
    edits.set(renaming.event, { differences: [renaming.difference] });
    carry(comparison, renaming.event);
    const { edit, ...check } = comparison;
    const rest = { ...edit, differences: edit.differences.filter(({ key }) => key !== 'profiles') };
    edits.set(comparison, rest.differences.length > 0 ? rest : null);
    return rest.differences.length > 0 ? { ...check, edit: rest } : check;
  };

  const ofInstances = records.filter(({ source }) => source.startsWith('/1.0/instances/'));
  for (const own of Map.groupBy(ofInstances, subjectIdOf).values()) {
    const originals = new Map(
      own.filter(isComparison).flatMap((each) => {
        const rest = withoutRenaming(each);
        return rest === null ? [] : [[rest, each] as const];
      }),
    );
    const sent = own.filter((each) => !isComparison(each));
    const { authors, echoes, withoutEffect } = matchInstance(sent, [...originals.keys()], profileUsersAt);
    for (const [event, edit] of withoutEffect) edits.set(event, edit);
    for (const [comparison, echo] of echoes) give(comparison, echo, comparison.edit ?? MERGED);
    for (const [comparison, shared] of authors) {
      for (const each of shared) edits.set(each, MERGED);
      const names = [...new Set(shared.map((each) => actorOf(each) ?? 'an unknown user'))];
      const [last, edit = MERGED] = [shared.at(-1), comparison.edit];
      if (last)
        give(
          originals.get(comparison) ?? comparison,
          last,
          names.length > 1 ? { ...edit, authors: names } : edit,
        );
    }
  }

  return {
    shown(record) {
      const { evidence, ...event } = record;
      if (evidence === undefined) return record;
      const edit = edits.has(record) ? edits.get(record) : record.edit;
      if (record.sinceMs !== undefined) return edit && hasDifferences(record) ? { ...event, edit } : null;
      // An empty edit reads as no change, but a restore also replaces the instance's files.
      const isEmptyRestore = record.action === INSTANCE_RESTORED && edit?.differences.length === 0;
      if (!edit || isEmptyRestore) return event;
      if (!edit.inherited || edit.differences.length === 0) return { ...event, edit };
      // The same reading can have the differences of another user's edit, whose event is late or was lost.
      const anonymous = { ...event, edit, requestor: null };
      delete anonymous.requestorName;
      delete anonymous.operator;
      return anonymous;
    },
    carriersOf: (comparison) => carriers.get(comparison) ?? [],
  };
}
