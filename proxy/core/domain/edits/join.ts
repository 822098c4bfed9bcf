/** Gives each difference to the event of the edit that made it. In doubt, it stays an entry of its own, without an author. */

import type { Difference, Edit } from '#core/wire/event.ts';
import { actorOf } from '../activity/operator.ts';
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
  PROFILE_CHECKED,
  byTime,
  hasDifferences,
  isComparison,
  isEditRecord,
  isNear,
  subjectIdOf,
  userOf,
  wasDelivered,
} from './evidence.ts';
import { historyOf, matchInstance, promptEchoesOf } from './join-instance.ts';
import { matchProfiles } from './join-profiles.ts';
import { patchedAmong } from './patches.ts';
import type { PossibleEchoes } from './profile-evidence.ts';
import { hasSameProfiles } from './waves.ts';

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

/** Treats a reading whose events may never have arrived like one that was taken while the socket was closed. */
function withKnownDelivery(record: EditRecord, checks: readonly Comparison[]): EditRecord {
  if (!record.evidence.awaitsEvents || wasDelivered(record, record.atMs, checks)) return record;
  const { listeningSinceMs: _listeningSinceMs, ...evidence } = record.evidence;
  return { ...record, evidence };
}

/** The result does not depend on the order of `events`. */
export function joinEdits(events: readonly ObservedEvent[]): JoinedEdits {
  const observed = events.filter(isEditRecord).toSorted(byTime);
  const checks = observed
    .filter(({ action }) => action === EVENTS_CHECKED || action === PROFILE_CHECKED)
    .filter(isComparison);
  const records = observed.map((each) => withKnownDelivery(each, checks));
  const having = (action: string): EditRecord[] => records.filter((each) => each.action === action);
  const [profileEvents, renames] = [having(PROFILE_UPDATED), having(PROFILE_RENAMED)];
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

  const echoOf = new Map<Comparison, EditRecord>();
  const possibleEchoes: PossibleEchoes[] = [];
  const ofInstances = records.filter(({ source }) => source.startsWith('/1.0/instances/'));
  const instances = [...Map.groupBy(ofInstances, subjectIdOf).values()].map((own) => {
    const originals = new Map(
      own.filter(isComparison).flatMap((each) => {
        const rest = withoutRenaming(each);
        return rest === null ? [] : [[rest, each] as const];
      }),
    );
    const sent = own.filter((each) => !isComparison(each));
    return { originals, history: historyOf(sent, [...originals.keys()], profileEvents) };
  });
  const inherited = records.filter(isComparison).filter(({ edit }) => edit?.inherited);
  const promptEchoes = new Map(instances.flatMap(({ history }) => [...promptEchoesOf(history)]));
  const patched = patchedAmong(inherited, promptEchoes, profileEvents);
  for (const { originals, history } of instances) {
    const { authors, echoes, unexplained, withoutEffect } = matchInstance(history, patched);
    const [instance] = history.inherited;
    if (instance !== undefined) {
      const last = history.comparisons.findLast((each) => hasSameProfiles(each, instance)) ?? instance;
      possibleEchoes.push({ instance, lastSeenMs: last.atMs, ...unexplained });
    }
    for (const [event, edit] of withoutEffect) edits.set(event, edit);
    for (const [comparison, echo] of echoes) echoOf.set(comparison, echo);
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

  const profiles = matchProfiles({
    events: profileEvents,
    inherited,
    echoOf,
    possibleEchoes,
    checks,
  });
  for (const [comparison, echo] of echoOf) {
    // The user of this echo would get the differences of another user's edit too.
    if (profiles.contested.has(comparison) && userOf(echo) !== '') edits.set(echo, MERGED);
    else give(comparison, echo, comparison.edit ?? MERGED);
  }
  for (const [event, edit] of profiles.edits) edits.set(event, edit);
  for (const [comparison, event] of profiles.origins) carry(comparison, event);

  return {
    shown(record) {
      const { evidence, ...event } = record;
      if (evidence === undefined) return record;
      const edit = edits.has(record) ? edits.get(record) : record.edit;
      if (record.sinceMs !== undefined) return edit && hasDifferences(record) ? { ...event, edit } : null;
      // An empty edit reads as no change, but a restore also replaces the instance's files.
      const isEmptyRestore = record.action === INSTANCE_RESTORED && edit?.differences.length === 0;
      return !edit || isEmptyRestore ? event : { ...event, edit };
    },
    carriersOf: (comparison) => carriers.get(comparison) ?? [],
  };
}
