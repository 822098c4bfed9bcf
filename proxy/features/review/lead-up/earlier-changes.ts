/** Lists the changes to an incident's subjects in the hour before it, each once. They are facts, not causes. */

import { describeAction } from '#core/domain/activity/action.ts';
import { describeChange } from '#core/domain/activity/change.ts';
import { actorOf, actorClause } from '#core/domain/activity/operator.ts';
import { shortLives, creatorsOf } from '#core/domain/activity/short-lived.ts';
import { describeMemberEdit } from '#core/domain/edits/member-config.ts';
import { createRequestorFinder } from '#core/domain/instances/event-requestors.ts';
import { foldMoves, instanceOf } from '#core/domain/instances/instance-events.ts';
import { indexOperations } from '#core/domain/instances/instance-requests.ts';
import { type WatchRules } from '#core/domain/instances/instance-watch.ts';
import { isMaintenanceFailure, isMaintenanceStart } from '#core/domain/maintenance/maintenance.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { subjectsOf } from '#core/domain/summary/lead-up.ts';
import { leading } from '#core/domain/text/clause.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Incident } from '#core/wire/incident.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { EarlierChange, OtherChanges } from '#core/wire/review.ts';
import type { ActionEvent } from '../actions.ts';
import { type Candidate, chooseChanges, createRanking, describeRest } from './change-ranks.ts';
import { namesInstance, readConcerns } from './concerns.ts';
import {
  groupEvents,
  rebuildsOf,
  withoutCopyFreezes,
  withoutRejectedEdits,
  withoutSideEffects,
} from './event-groups.ts';
import { partsOfGroup } from './event-text.ts';

/** Scripts can run thousands of commands an hour, and each is an event. */
const PAGES = { size: 1000, max: 10 };
/** How long a poll can take to show what an event or an action did. */
const CONFIRMATION_MS = 15 * SECOND_MS;
const REFRESH_MS = 3 * SECOND_MS;

const MEMBERSHIP: readonly ChangeKind[] = ['member-added', 'member-removed', 'member-renamed'];
const EDITS: readonly ChangeKind[] = [
  ...MEMBERSHIP,
  'roles',
  'groups',
  'failure-domain',
  'description',
  'config',
];
const KINDS: readonly ChangeKind[] = [
  ...EDITS,
  'maintenance',
  'leader',
  'url',
  'version',
  'kernel',
  'certificate',
  'reboot',
  'daemon-restart',
];
const MAINTENANCE_EVENTS: ReadonlySet<string> = new Set([
  'cluster-member-evacuated',
  'cluster-member-restored',
]);

export async function readEarlierChanges(
  history: HistoryReader,
  incident: Incident,
  watch?: WatchRules,
): Promise<{ earlierChanges: EarlierChange[]; otherChanges?: OtherChanges }> {
  const onsetMs = incident.startedAfterMs ?? incident.startedAtMs;
  const hour = { fromMs: onsetMs - HOUR_MS, toMs: onsetMs };
  const query = { ...hour, limit: PAGES.size };
  // An action is stored when it ends. If that is during the incident, its log lists it.
  const actionsToMs = Math.min(incident.endedAtMs ?? Infinity, incident.startedAtMs + HOUR_MS);
  const [concerns, lifecycle, allChanges, allActions, operations] = await Promise.all([
    readConcerns(history, subjectsOf(incident), onsetMs - 1, watch),
    readEvents(history, hour),
    unwrap(history.changes({ ...query, kinds: KINDS })),
    unwrap(history.occurrences({ ...query, toMs: actionsToMs, kinds: ['action'] })),
    readOperations(history, hour),
  ]);
  const [operationsOf, withRequestor] = [indexOperations(operations), createRequestorFinder()];
  const allEvents = [
    ...foldMoves(withoutCopyFreezes(withoutRejectedEdits(lifecycle.events))),
    ...rebuildsOf(operations),
  ]
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((event) => withRequestor(event, operationsOf));
  const actions = allActions.items
    .filter((each) => each.kind === 'action')
    .filter((each) => each.action.startedAtMs < onsetMs && concerns.action(each));
  const isPartOfWork = (event: LifecycleEvent): boolean =>
    instanceOf(event) !== null && event.maintenanceOf !== undefined && concerns.member(event.maintenanceOf);
  const own = allEvents.filter(concerns.event);
  const shortLived = shortLives(own.filter((event) => !concerns.isImportant(event)));
  const ofShortLived = new Set(shortLived.flat());
  const kept = withoutSideEffects(own).filter(
    (event) => !isPartOfWork(event) && !actions.some((action) => causedEvent(action, event)),
  );
  const events = kept.filter((event) => !ofShortLived.has(event));
  const changes = allChanges.items
    .toReversed()
    .filter(({ kind, member }) => MEMBERSHIP.includes(kind) || concerns.member(member))
    .filter((change) => !actions.some((action) => causedChange(action, change)));
  const unconfirmed = events.filter((event) => !changes.some((change) => isEditBehind(event, change)));
  const rankOf = createRanking(own, concerns);
  const { earlierChanges, omitted } = chooseChanges([
    ...actions.filter(({ atMs }) => atMs < incident.startedAtMs).map(fromAction),
    ...changes
      .filter((change) => !isRepeated(change, changes, events))
      .flatMap((change) => fromChange(change, changes, events, onsetMs)),
    ...groupEvents(unconfirmed).map((group): Candidate => {
      const parts = partsOfGroup(group);
      return {
        atMs: group[0].atMs,
        visibleAtMs: visibleAt(group[0], events, onsetMs),
        text: parts.map(({ text }) => text).join(''),
        parts,
        rank: rankOf(group),
        count: group.length,
      };
    }),
  ]);
  const rest = describeRest(omitted, kept.length - events.length, creatorsOf(shortLived));
  if (rest === null && !lifecycle.isCut) return { earlierChanges };
  const { label = '', detail = null } = rest ?? {};
  return {
    earlierChanges,
    otherChanges: {
      ...hour,
      label: lifecycle.isCut ? 'more changes than Rollcall reads at once' : label,
      detail,
    },
  };
}

/** Oldest first. `isCut` is set if the range has older ones. */
async function readEvents(
  history: HistoryReader,
  range: Range,
): Promise<{ events: LifecycleEvent[]; isCut: boolean }> {
  const events: LifecycleEvent[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < PAGES.max; pages += 1) {
    const page = await unwrap(
      history.occurrences({ ...range, kinds: ['lifecycle'], limit: PAGES.size, cursor, withEdits: true }),
    );
    events.push(...page.items.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])));
    cursor = page.next ?? undefined;
    if (cursor === undefined) break;
  }
  return { events: events.toReversed(), isCut: cursor !== undefined };
}

/** Reads the operations that say more than their events. */
async function readOperations(history: HistoryReader, range: Range): Promise<Operation[]> {
  const pages = await Promise.all(
    ['migrating instance', 'rebuilding instance', 'updating instance', 'restoring'].map((text) =>
      unwrap(history.occurrences({ ...range, kinds: ['operation'], limit: PAGES.size, text })),
    ),
  );
  return pages.flatMap(({ items }) =>
    items.flatMap((each) => (each.kind === 'operation' ? each.operation : [])),
  );
}

/** The instance list is read again after an event. The link must not reach the next event or the incident. */
function visibleAt(
  { atMs, source }: LifecycleEvent,
  events: readonly LifecycleEvent[],
  onsetMs: number,
): number {
  const next = events.find((each) => each.source === source && each.atMs > atMs);
  return Math.min(atMs + REFRESH_MS, (next?.atMs ?? onsetMs) - 1);
}

const isDuring = ({ atMs, action }: ActionEvent, effect: { atMs: number }): boolean =>
  effect.atMs >= action.startedAtMs - SECOND_MS && effect.atMs <= atMs + CONFIRMATION_MS;

function causedEvent(action: ActionEvent, event: LifecycleEvent): boolean {
  if (!isDuring(action, event)) return false;
  if (event.operator !== undefined) return event.operator === action.action.by;
  const instance = instanceOf(event);
  return actorOf(event) === null && instance !== null && namesInstance(action, instance);
}

const causedChange = (action: ActionEvent, change: Change): boolean =>
  action.member === change.member &&
  (change.kind === 'maintenance' || EDITS.includes(change.kind)) &&
  isDuring(action, change);

const isSameMoment = (event: LifecycleEvent, change: Change): boolean =>
  event.action.startsWith('cluster-member-') &&
  event.subject === change.member &&
  Math.abs(change.atMs - event.atMs) <= CONFIRMATION_MS;

/** Matches a change to its event, because only the event has the author. */
const isEditBehind = (event: LifecycleEvent, change: Change): boolean =>
  EDITS.includes(change.kind) && !MAINTENANCE_EVENTS.has(event.action) && isSameMoment(event, change);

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

const fromAction = ({ atMs, action }: ActionEvent): Candidate => ({
  atMs: action.startedAtMs,
  visibleAtMs: atMs,
  text: describeAction(action),
  rank: 'work',
  count: 1,
  ...(action.message !== null && { error: action.message }),
});

function fromChange(
  change: Change,
  changes: readonly Change[],
  events: readonly LifecycleEvent[],
  onsetMs: number,
): Candidate[] {
  const { atMs, kind, member, sinceMs } = change;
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
  const rank = isAutomatic ? 'automatic' : kind === 'maintenance' || kind === 'leader' ? 'work' : 'edit';
  return [{ atMs, witnessed: sinceMs === null, text, rank, count: 1 }];
}
