/** Lists the changes to an incident's subjects before and during it, each once. They are facts, not causes. */

import { actorOf } from '#core/domain/activity/operator.ts';
import { groupInherited, withoutEchoes } from '#core/domain/edits/echoes.ts';
import { describeRecentEdit } from '#core/domain/edits/edit-sentence.ts';
import { MEMBERSHIP, MEMBER_EDITS } from '#core/domain/edits/member-edits.ts';
import { withoutCopyFreezes } from '#core/domain/instances/copy-events.ts';
import { createRequestorFinder } from '#core/domain/instances/event-requestors.ts';
import { foldMoves } from '#core/domain/instances/instance-events.ts';
import { indexOperations } from '#core/domain/instances/instance-requests.ts';
import type { WatchRules } from '#core/domain/instances/instance-watch.ts';
import { createParagraphClock } from '#core/domain/text/local-time.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Range } from '#core/http/request/range.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Incident } from '#core/wire/incident.ts';
import { type IncidentTimes, actionCandidate, candidatesOf } from './candidates.ts';
import { type IncidentChanges } from './change-line.ts';
import { EDIT_EVENT, MAX_CHANGES, chooseChanges, describeRest, isSubjectEdit } from './change-ranks.ts';
import { readCommands } from './commands.ts';
import { type Concerns, readConcerns } from './concerns.ts';
import { rebuildsOf, withoutRejectedEdits } from './event-groups.ts';
import { MEMBER_CHANGES, SYMPTOMS } from './member-changes.ts';
import { readPendingEdits } from './pending-edits.ts';
import {
  type OccurrenceList,
  PAGES,
  contentsOf,
  mergeLists,
  readAllEvents,
  readEdits,
} from './read-events.ts';

const MAX_LATER_CHANGES = 20;
/** The removal of a member ends its problem, which the log states already. */
const LOGGED_CHANGES = MEMBER_EDITS.filter((kind) => kind !== 'member-removed');

/** `toMs` is the end of the review, and `problems` are those of the incident's account. */
type ChangesScope = {
  toMs: number;
  zone: string;
  problems: readonly AccountProblem[];
  watch?: WatchRules | undefined;
};

export async function readIncidentChanges(
  history: HistoryReader,
  incident: Incident,
  { toMs, zone, problems, watch }: ChangesScope,
): Promise<IncidentChanges> {
  const { startedAtMs: foundAtMs, startedAfterMs: onsetMs = foundAtMs } = incident;
  const times: IncidentTimes = { onsetMs, foundAtMs, toMs };
  const before = { fromMs: onsetMs - HOUR_MS, toMs: foundAtMs };
  const during = { fromMs: foundAtMs, toMs };
  // An action is stored when it ends. If that is during the incident, its log lists it.
  const actionRange = { ...before, toMs: Math.min(incident.endedAtMs ?? Infinity, foundAtMs + HOUR_MS) };
  const concerns = await readConcerns(history, incident, onsetMs - 1, watch);
  const [recent, pending, later, commands, changesBefore, changesDuring, allActions] = await Promise.all([
    readAllEvents(history, before),
    readPendingEdits(history, problems, before.fromMs),
    readEdits(history, during),
    readCommands(history, problems),
    readMemberChanges(history, before, MEMBER_CHANGES, concerns),
    readMemberChanges(history, during, LOGGED_CHANGES, concerns),
    unwrap(history.occurrences({ ...actionRange, limit: PAGES.size, kinds: ['action'] })),
  ]);
  const actions = allActions.items.filter((each) => each.kind === 'action').filter(concerns.action);
  const all = eventsOf(mergeLists([pending, recent, later]));
  const inherited = groupInherited(all);
  // The pending edits were already selected by their instance.
  const events = concerns
    .withoutNamesakes(all)
    .filter((event) => event.atMs < before.fromMs || concerns.event(event));
  // An edit without an event can be found after the fault, and still have preceded it.
  const isEarlier = ({ atMs, sinceMs = atMs }: LifecycleEvent): boolean => sinceMs < foundAtMs;
  const mayBeSymptom = (event: LifecycleEvent): boolean =>
    event.atMs >= onsetMs && actorOf(event) === null && !EDIT_EVENT.test(event.action);
  const leadUp = candidatesOf(
    {
      events: events.filter((event) => isEarlier(event) && !mayBeSymptom(event)),
      inherited,
      changes: changesBefore.filter(({ atMs, kind }) => atMs < onsetMs || !SYMPTOMS.includes(kind)),
      actions: actions.filter(({ action }) => action.startedAtMs < foundAtMs),
    },
    concerns,
    times,
  );
  const log = candidatesOf(
    { events: events.filter((event) => !isEarlier(event)), inherited, changes: changesDuring, actions },
    concerns,
    times,
  );
  const earlier = chooseChanges(
    [...actions.filter(({ atMs }) => atMs < foundAtMs).map(actionCandidate), ...leadUp.candidates],
    commands.filter(({ line }) => line.atMs < foundAtMs),
    MAX_CHANGES,
  );
  const logged = chooseChanges(
    log.candidates.filter(isSubjectEdit),
    commands.filter(({ line }) => line.atMs >= foundAtMs),
    MAX_LATER_CHANGES,
  );
  const oldestMs = Math.min(before.fromMs, ...pending.items.map(({ atMs }) => atMs));
  const otherChanges = describeRest({ ...before, fromMs: oldestMs }, earlier.omitted, {
    ...leadUp,
    isCut: recent.isCut || pending.isCut,
  });
  const otherLaterChanges = describeRest(during, logged.omitted, { isCut: later.isCut });
  const recentEdit = describeRecentEdit(
    // Below the title of a host's failure, the edit of an instance would read as its cause.
    problems.every(({ subject }) => subject.kind === 'instance')
      ? problems.map((each) => ({ ...each, state: 'present' }))
      : [],
    () => ({ events: contentsOf(mergeLists([recent, later])).events, instances: concerns.failed }),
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

/** Oldest first. */
async function readMemberChanges(
  history: HistoryReader,
  range: Range,
  kinds: readonly ChangeKind[],
  concerns: Concerns,
): Promise<RecordedChange[]> {
  const { items } = await unwrap(history.changes({ ...range, kinds, limit: PAGES.size }));
  return items
    .toReversed()
    .filter(({ kind, member }) => MEMBERSHIP.includes(kind) || concerns.member(member));
}

/** The events of one edit can lie on both sides of the incident's start, so they are joined before they are divided. */
function eventsOf(found: OccurrenceList): LifecycleEvent[] {
  const { events, operations } = contentsOf(found);
  const [operationsOf, withRequestor] = [indexOperations(operations), createRequestorFinder()];
  const authored = [...foldMoves(withoutCopyFreezes(withoutRejectedEdits(events))), ...rebuildsOf(operations)]
    .toSorted((a, b) => a.atMs - b.atMs)
    // The time at which an edit was found says nothing about its operation.
    .map((event) => (event.sinceMs === undefined ? withRequestor(event, operationsOf) : event));
  return withoutEchoes(authored);
}
