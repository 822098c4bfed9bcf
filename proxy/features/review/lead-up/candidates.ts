/** Reduces the actions, member changes and events of a period to one line for each thing that was done. */

import { describeAction } from '#core/domain/activity/action.ts';
import { actorOf } from '#core/domain/activity/operator.ts';
import { shortLives, creatorsOf } from '#core/domain/activity/short-lived.ts';
import { sinceOf } from '#core/domain/edits/echoes.ts';
import { CONFIRMATION_MS, MEMBER_EDITS, eventsBehind } from '#core/domain/edits/member-edits.ts';
import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { Change, RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ActionEvent } from '../actions.ts';
import { type Candidate, lineOf } from './change-line.ts';
import { createRanking } from './change-ranks.ts';
import { type Concerns, namesInstance } from './concerns.ts';
import { type EventGroup, groupEvents, isBareProfileEdit, withoutSideEffects } from './event-groups.ts';
import { partsOfGroup } from './event-text.ts';
import { memberCandidates } from './member-changes.ts';

const REFRESH_MS = 3 * SECOND_MS;

/** What concerns the incident in one period. The events and changes are sorted oldest first. */
type Activity = {
  events: readonly LifecycleEvent[];
  /** The groups of all instances that got the same differences through a profile, whether or not they concern the incident. */
  inherited: readonly EventGroup[];
  changes: readonly RecordedChange[];
  actions: readonly ActionEvent[];
};

/** The fault began between `onsetMs` and `foundAtMs`, and the review ends at `toMs`. */
export type IncidentTimes = { onsetMs: number; foundAtMs: number; toMs: number };

/** What an action caused is omitted. `shortLived` counts the changes to the short-lived instances of `creators`. */
export function candidatesOf(
  { events: own, inherited, changes: allChanges, actions }: Activity,
  concerns: Concerns,
  times: IncidentTimes,
): { candidates: Candidate[]; shortLived: number; creators: string | null } {
  const isPartOfWork = (event: LifecycleEvent): boolean =>
    instanceOf(event) !== null && event.maintenanceOf !== undefined && concerns.member(event.maintenanceOf);
  const shortLived = shortLives(own.filter((event) => !concerns.isImportant(event)));
  const ofShortLived = new Set(shortLived.flat());
  const kept = withoutSideEffects(own).filter(
    (event) => !isPartOfWork(event) && !actions.some((action) => causedEvent(action, event)),
  );
  const events = kept.filter((event) => !ofShortLived.has(event));
  const changes = allChanges.filter((change) => !actions.some((action) => causedChange(action, change)));
  const confirmed = new Set(changes.flatMap((change) => eventsBehind(change, changes, events)));
  const unconfirmed = events.filter((event) => !confirmed.has(event));
  const rankOf = createRanking(own, concerns);
  const candidates = [
    ...memberCandidates(changes, events, concerns, times.onsetMs),
    ...groupEvents(unconfirmed).map((group): Candidate => {
      const [last] = group;
      const others = inherited.find((each) => each.includes(last))?.filter((each) => !group.includes(each));
      const line = lineOf(last.atMs, partsOfGroup(group, others?.length), sinceOf(group));
      return {
        line: { ...line, visibleAtMs: visibleAt(last, events, times) },
        member: last.location,
        rank: rankOf(group),
        isProfileAuthor: isBareProfileEdit(last),
        count: group.length,
      };
    }),
  ];
  return { candidates, shortLived: kept.length - events.length, creators: creatorsOf(shortLived) };
}

export const actionCandidate = ({ atMs, member, action }: ActionEvent): Candidate => ({
  line: {
    ...lineOf(action.startedAtMs, [{ text: describeAction(action) }]),
    visibleAtMs: atMs,
    ...(action.message !== null && { error: action.message }),
  },
  member,
  rank: 'work',
  count: 1,
});

/** The instance list is read again after an event. The link must not reach the next event or the incident. */
function visibleAt(
  { atMs, source }: LifecycleEvent,
  events: readonly LifecycleEvent[],
  { onsetMs, foundAtMs, toMs }: IncidentTimes,
): number {
  const next = events.find((each) => each.source === source && each.atMs > atMs);
  const limitsMs = [next?.atMs ?? toMs, onsetMs, foundAtMs].filter((limitMs) => limitMs > atMs);
  return Math.min(atMs + REFRESH_MS, ...limitsMs.map((limitMs) => limitMs - 1));
}

const isDuring = ({ atMs, action }: ActionEvent, effect: { atMs: number }): boolean =>
  effect.atMs >= action.startedAtMs - SECOND_MS && effect.atMs <= atMs + CONFIRMATION_MS;

function causedEvent(action: ActionEvent, event: LifecycleEvent): boolean {
  if (!isDuring(action, event)) return false;
  if (event.operator !== undefined) return event.operator === action.action.by;
  // An edit without an author can coincide with an action, but no action changes an instance's keys.
  if (event.edit?.differences.length) return false;
  const instance = instanceOf(event);
  return actorOf(event) === null && instance !== null && namesInstance(action, instance);
}

const causedChange = (action: ActionEvent, change: Change): boolean =>
  action.member === change.member &&
  (change.kind === 'maintenance' || MEMBER_EDITS.includes(change.kind)) &&
  isDuring(action, change);
