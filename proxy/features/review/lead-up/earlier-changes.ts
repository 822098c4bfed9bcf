/** Lists the changes to an incident's subjects in the hour before it, each once. They are facts, not causes. */

import { describeAction } from '../../../core/domain/activity/action.ts';
import { describeChange } from '../../../core/domain/activity/change.ts';
import { actorOf } from '../../../core/domain/activity/operator.ts';
import { foldMoves, instanceOf } from '../../../core/domain/instances/instance-events.ts';
import { isMaintenanceFailure, isMaintenanceStart } from '../../../core/domain/maintenance/maintenance.ts';
import { subjectsOf } from '../../../core/domain/summary/lead-up.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../core/domain/time.ts';
import type { HistoryReader } from '../../../core/history/history.ts';
import { unwrap } from '../../../core/history/read/store-reads.ts';
import type { Range } from '../../../core/http/request/range.ts';
import type { Change, ChangeKind } from '../../../core/wire/change.ts';
import type { LifecycleEvent } from '../../../core/wire/event.ts';
import type { Incident } from '../../../core/wire/incident.ts';
import type { ReviewLogEntry } from '../../../core/wire/review.ts';
import type { ActionEvent } from '../actions.ts';
import { namesInstance, readConcerns } from './concerns.ts';
import {
  describeGroup,
  groupEvents,
  withMoveRequestors,
  withoutCopyFreezes,
  withoutSideEffects,
} from './event-groups.ts';

const MAX_CHANGES = 5;
/** Scripts can run thousands of commands an hour, and each is an event. */
const PAGES = { size: 1000, max: 10 };
/** How long a poll can take to show what an event or an action did. */
const CONFIRMATION_MS = 15 * SECOND_MS;
const REFRESH_MS = 3 * SECOND_MS;

const EDITS: readonly ChangeKind[] = [
  'member-added',
  'member-removed',
  'member-renamed',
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

/** What the servers did by themselves gives way if there are too many changes. */
type Candidate = Pick<ReviewLogEntry, 'atMs' | 'text'> & Partial<ReviewLogEntry> & { isAutomatic: boolean };

export async function readEarlierChanges(
  history: HistoryReader,
  incident: Incident,
): Promise<ReviewLogEntry[]> {
  const onsetMs = incident.startedAfterMs ?? incident.startedAtMs;
  const hour = { fromMs: onsetMs - HOUR_MS, toMs: onsetMs };
  const query = { ...hour, limit: PAGES.size };
  // An action is stored when it ends. If that is during the incident, its log lists it.
  const actionsToMs = Math.min(incident.endedAtMs ?? Infinity, incident.startedAtMs + HOUR_MS);
  const [concerns, allEvents, allChanges, allActions, moves] = await Promise.all([
    readConcerns(history, subjectsOf(incident), onsetMs - 1),
    readEvents(history, hour),
    unwrap(history.changes({ ...query, kinds: KINDS })),
    unwrap(history.occurrences({ ...query, toMs: actionsToMs, kinds: ['action'] })),
    unwrap(history.occurrences({ ...query, kinds: ['operation'], text: 'migrating instance' })),
  ]);
  const actions = allActions.items
    .filter((each) => each.kind === 'action')
    .filter((each) => each.action.startedAtMs < onsetMs && concerns.action(each));
  const isPartOfWork = (event: LifecycleEvent): boolean =>
    instanceOf(event) !== null && event.maintenanceOf !== undefined && concerns.member(event.maintenanceOf);
  const events = withoutSideEffects(
    withMoveRequestors(foldMoves(withoutCopyFreezes(allEvents)), moves.items).filter(concerns.event),
  ).filter((event) => !isPartOfWork(event) && !actions.some((action) => causedEvent(action, event)));
  const changes = allChanges.items
    .toReversed()
    .filter(
      (change) => concerns.member(change.member) && !actions.some((action) => causedChange(action, change)),
    );
  const unconfirmed = events.filter((event) => !changes.some((change) => isEditBehind(event, change)));
  const candidates: Candidate[] = [
    ...actions.filter(({ atMs }) => atMs < incident.startedAtMs).map(fromAction),
    ...changes
      .filter((change) => !isRepeated(change, changes, events))
      .flatMap((change) => fromChange(change, events, onsetMs)),
    ...groupEvents(unconfirmed).map((group) => ({
      atMs: group[0].atMs,
      visibleAtMs: visibleAt(group[0], events, onsetMs),
      text: describeGroup(group),
      isAutomatic: actorOf(group[0]) === null,
    })),
  ];
  return candidates
    .toSorted((a, b) => Number(a.isAutomatic) - Number(b.isAutomatic) || b.atMs - a.atMs)
    .slice(0, MAX_CHANGES)
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ isAutomatic: _isAutomatic, ...entry }) => ({
      witnessed: true,
      visibleAtMs: entry.atMs,
      level: null,
      problems: [],
      ...entry,
    }));
}

/** Oldest first. */
async function readEvents(history: HistoryReader, range: Range): Promise<LifecycleEvent[]> {
  const events: LifecycleEvent[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < PAGES.max; pages += 1) {
    const page = await unwrap(
      history.occurrences({ ...range, kinds: ['lifecycle'], limit: PAGES.size, cursor }),
    );
    events.push(...page.items.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])));
    if (page.next === null) break;
    cursor = page.next;
  }
  return events.toReversed();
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

/** The event says who edited a member, and the change says what. */
const isEditBehind = (event: LifecycleEvent, change: Change): boolean =>
  EDITS.includes(change.kind) && !MAINTENANCE_EVENTS.has(event.action) && isSameMoment(event, change);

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
  isAutomatic: false,
  ...(action.message !== null && { error: action.message }),
});

function fromChange(change: Change, events: readonly LifecycleEvent[], onsetMs: number): Candidate[] {
  const { atMs, kind, member, sinceMs } = change;
  const edit = events.findLast((event) => isEditBehind(event, change));
  const actor = edit === undefined ? null : actorOf(edit);
  const isAutomatic = actor === null && (kind === 'roles' || kind === 'leader');
  // A daemon that shuts down hands over its role first, which is part of the outage.
  if (isAutomatic && onsetMs - atMs < MINUTE_MS) return [];
  const text = `${member ?? 'The cluster'} ${describeChange(change)}${actor === null ? '' : `, by ${actor}`}`;
  return [{ atMs, witnessed: sinceMs === null, text, isAutomatic }];
}
