/** Lists the entries about an incident's subjects before and during it, each once. They are facts, not causes. */

import { isDeepStrictEqual } from 'node:util';
import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { EVACUATED, RESTORED } from '#core/domain/activity/entries/records.ts';
import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { PROFILE_EDIT_MS, PROFILE_UPDATED, coincidesWith } from '#core/domain/edits/edit-events.ts';
import { describeRecentEdit } from '#core/domain/edits/edit-sentence.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import type { WatchRules } from '#core/domain/instances/instance-watch.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { createParagraphClock } from '#core/domain/text/local-time.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Incident } from '#core/wire/incident.ts';
import { type IncidentChanges, describeLine, groupAlike } from './change-line.ts';
import {
  type Candidate,
  MAX_CHANGES,
  chooseChanges,
  createRanking,
  describeRest,
  isEdit,
  isSubjectEdit,
} from './change-ranks.ts';
import { findCommands } from './commands.ts';
import { type Concerns, readConcerns, toEvent } from './concerns.ts';
import { readPendingEdits } from './pending-edits.ts';

const MAX_LATER_CHANGES = 20;
const REFRESH_MS = 3 * SECOND_MS;

/** `toMs` is the end of the review, and `problems` are those of the incident's account. */
type ChangesScope = {
  toMs: number;
  zone: string;
  problems: readonly AccountProblem[];
  watch?: WatchRules | undefined;
};

/** The fault began between `onsetMs` and `foundAtMs`, and the review ends at `toMs`. */
type IncidentTimes = { onsetMs: number; foundAtMs: number; toMs: number };

export async function readIncidentChanges(
  history: HistoryReader,
  incident: Incident,
  { toMs, zone, problems, watch }: ChangesScope,
): Promise<IncidentChanges> {
  const { startedAtMs: foundAtMs, startedAfterMs: onsetMs = foundAtMs } = incident;
  const times: IncidentTimes = { onsetMs, foundAtMs, toMs };
  const before = { fromMs: onsetMs - HOUR_MS, toMs: foundAtMs };
  const during = { fromMs: foundAtMs, toMs };
  const concerns = await readConcerns(history, incident, onsetMs - 1, watch);
  const pending = await readPendingEdits(history, problems, before.fromMs);
  const recent = await unwrap(history.activity({ ...before, withRoutine: true }));
  const later = await unwrap(history.activity(during));
  const all = [...recent.entries, ...later.entries];
  // The pending edits were already selected by their instance.
  const own = concerns.withoutNamesakes(
    withoutRejectedEdits(
      [...pending, ...all.filter((each) => concerns.includes(each) && !isStatedFailure(each, problems))],
      [...pending, ...all],
    ),
  );
  const { leadUp = [], log = [] } = Object.groupBy(own, (each) =>
    isEarlier(each, times) ? 'leadUp' : 'log',
  );
  const { ofJobs = [], listed = [] } = Object.groupBy(withoutSymptoms(leadUp, times), (each) =>
    each.routine?.noun === 'short-lived instance' && !concerns.isImportant(each) ? 'ofJobs' : 'listed',
  );
  const commands = findCommands(all, problems);
  const earlier = chooseChanges(
    listCandidates(
      listed.map((each) => (each.atMs < foundAtMs ? each : atRequest(each))),
      all,
      concerns,
      times,
    ),
    commands.filter(({ line }) => line.atMs < foundAtMs),
    MAX_CHANGES,
  );
  // The log has the actions in Rollcall already, and the end of a problem by the removal of its member.
  const edits = log.filter(
    (each) => isEdit(each) && !each.isOperatorAction && each.action !== 'member-removed',
  );
  const logged = chooseChanges(
    listCandidates(edits, all, concerns, times).filter(isSubjectEdit),
    commands.filter(({ line }) => line.atMs >= foundAtMs),
    MAX_LATER_CHANGES,
  );
  const oldestMs = Math.min(before.fromMs, ...pending.map(({ atMs }) => atMs));
  const otherChanges = describeRest({ ...before, fromMs: oldestMs }, earlier.omitted, ofJobs);
  const otherLaterChanges = describeRest(during, logged.omitted);
  const recentEdit = describeRecentEdit(
    // Below the title of a host's failure, the edit of an instance would read as its cause.
    problems.every(({ subject }) => subject.kind === 'instance')
      ? problems.map((each) => ({ ...each, state: 'present' }))
      : [],
    () => ({
      events: [...recent.entries, ...later.entries.filter(isEdit)].flatMap(listEvidence),
      instances: concerns.failed,
    }),
    { time: createParagraphClock(zone) },
  );
  return {
    recentEdit,
    earlierChanges: earlier.chosen.map(({ line }) => line),
    ...(otherChanges && { otherChanges }),
    laterChanges: logged.chosen,
    ...(otherLaterChanges && { otherLaterChanges }),
  };
}

/** The problem of an instance can already be about the operation that failed. */
const isStatedFailure = (
  { result, instances, subject }: Entry,
  problems: readonly AccountProblem[],
): boolean =>
  result !== 'done' &&
  subject?.noun === 'instance' &&
  problems.some(
    (each) =>
      ('operation' in each.params || 'startError' in each.params) &&
      instances.includes(qualifiedName(instanceRefOf(each))),
  );

/** A launch is also the first start of its instance. */
function listEvidence(entry: Entry): LifecycleEvent[] {
  const event = toEvent(entry);
  const isLaunch = entry.action === 'instance-created' && entry.leaves === 'running';
  return entry.result !== 'done'
    ? []
    : isLaunch
      ? [event, { ...event, action: 'instance-started' }]
      : [event];
}

/**
 * An edit without an event can be found after the fault, and a request can end after it. The log lists an action in
 * Rollcall that ends during the incident.
 */
function isEarlier(entry: Entry, { foundAtMs }: IncidentTimes): boolean {
  const { atMs, sinceMs = atMs, startedAtMs = atMs, isOperatorAction } = entry;
  return (isOperatorAction ? atMs : Math.min(isEdit(entry) ? sinceMs : atMs, startedAtMs)) < foundAtMs;
}

/** The result of an evacuation or restore was not known yet. */
function atRequest(entry: Entry): Entry {
  const { quote: _quote, note: _note, ...begun } = { ...entry, atMs: entry.startedAtMs ?? entry.atMs };
  if (entry.action !== EVACUATED && entry.action !== RESTORED) return { ...entry, atMs: begun.atMs };
  const lead = entry.action === EVACUATED ? 'the evacuation of' : 'the restore of';
  return { ...begun, phrase: { lead, predicate: 'began' } };
}

/** The server also sends the event for an edit of a profile that it rejects. No instance is then updated. */
function withoutRejectedEdits(entries: readonly Entry[], all: readonly Entry[]): Entry[] {
  const inherited = all.filter(({ edit }) => edit?.inherited).map(toEvent);
  const hasEffect = (entry: Entry): boolean =>
    entry.edit === undefined
      ? entry.instances.length > 0 || inherited.some((each) => coincidesWith(each, toEvent(entry)))
      : !hasNoEffect(entry);
  return entries.filter((entry) => entry.action !== PROFILE_UPDATED || hasEffect(entry));
}

/** Omits what the fault itself can have caused. */
function withoutSymptoms(entries: readonly Entry[], { onsetMs }: IncidentTimes): Entry[] {
  const last = new Map(entries.map((each) => [each.instances[0], each]));
  return entries.filter((entry) => {
    const { action, atMs, people, leaves, instances } = entry;
    if (people.length > 0 || isEdit(entry) || (entry.startedAtMs !== undefined && entry.result === 'failed'))
      return true;
    // A last stop that nobody requested is how a crash or the shutdown of a host begins.
    if ((leaves === 'stopped' || action === 'instance-problem') && last.get(instances[0]) === entry)
      return false;
    // A daemon that shuts down hands over its role first.
    return atMs < (action === 'roles' || action === 'leader' ? onsetMs - MINUTE_MS : onsetMs);
  });
}

function listCandidates(
  entries: readonly Entry[],
  all: readonly Entry[],
  concerns: Concerns,
  times: IncidentTimes,
): Candidate[] {
  const rankOf = createRanking(all, concerns);
  const inherited = all.filter(({ edit }) => edit?.inherited);
  return groupAlike(entries).map((group) => {
    const last = group.at(-1) ?? group[0];
    const others = inherited.filter(
      ({ id, atMs, edit }) =>
        Math.abs(atMs - last.atMs) <= PROFILE_EDIT_MS &&
        isDeepStrictEqual(edit, last.edit) &&
        group.every((each) => each.id !== id),
    );
    const suffix = others.length > 0 ? ` (also in ${counted(others.length, 'other instance')})` : '';
    const { line } = describeLine(group, { suffix });
    return { line: { ...line, visibleAtMs: findVisibleTime(last, all, times) }, group, rank: rankOf(group) };
  });
}

/** The instance list is read again after an event. The link must not reach the next entry or the incident. */
function findVisibleTime(
  { atMs, source, subject }: Entry,
  all: readonly Entry[],
  { onsetMs, foundAtMs, toMs }: IncidentTimes,
): number {
  if (subject === null || subject.noun === 'member') return atMs;
  const next = all.find((each) => each.source === source && each.atMs > atMs);
  const limitsMs = [next?.atMs ?? toMs, onsetMs, foundAtMs].filter((limitMs) => limitMs > atMs);
  return Math.min(atMs + REFRESH_MS, ...limitsMs.map((limitMs) => limitMs - 1));
}
