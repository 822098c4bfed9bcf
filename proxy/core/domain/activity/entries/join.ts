/**
 * Joins the records of one action. Each begins as an action of its own, and a rule can only move it into another, so
 * none is lost or counted twice.
 */

import { EVENT_LAG_MS, PROFILE_EDIT_MS, PROFILE_UPDATED } from '#core/domain/edits/edit-events.ts';
import { CONFIRMATION_MS, MEMBER_EDITS } from '#core/domain/edits/member-edits.ts';
import { MIGRATED, STOP_EVENTS, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { bisect } from '#core/domain/time-index.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { isDescription } from '../operator.ts';
import { INSTANCE_PROBLEM_PHASES } from '../problem-changes.ts';
import {
  type ActivityRecord,
  EVACUATED,
  MAINTENANCE_STARTED,
  RESTORED,
  changeIn,
  eventIn,
  isTransfer,
  operationIn,
} from './records.ts';

/** `records` begin with `main`. The period is that of `main` and its own operations. */
export type JoinedAction = { main: ActivityRecord; records: ActivityRecord[]; fromMs: number; toMs: number };

/** Records that are further apart are never joined, so a period needs only this much of its surroundings. */
export const JOIN_REACH_MS = HOUR_MS;
/** A client sends the requests of one command within this time, as for `lxc delete --force`. */
const SAME_COMMAND_MS = 10 * SECOND_MS;

type Rule = {
  /** Returns the keys under which a part and its whole find each other. */
  keysOf(action: JoinedAction): readonly string[];
  isPart(action: JoinedAction): boolean;
  belongsTo(part: JoinedAction, whole: JoinedAction): boolean;
  /** Set if the part is the request itself, whose duration the whole gets. */
  extends?: true;
};

const familyOf = ({ main: { action } }: JoinedAction): string => (STOP_EVENTS.has(action) ? 'stop' : action);
const instancesOf = ({ main }: JoinedAction): string[] => main.instances;
const anywhere = (): string[] => [''];

const isEvent = ({ main }: JoinedAction): boolean => main.source.kind === 'lifecycle';
const isOperation = ({ main }: JoinedAction): boolean => main.source.kind === 'operation';
const hasFailed = ({ main }: JoinedAction): boolean => main.result === 'failed' || main.result === 'canceled';
const hasOperation = ({ records }: JoinedAction): boolean => records.some(operationIn);
const hasDifferences = ({ main }: JoinedAction): boolean =>
  (eventIn(main)?.edit?.differences.length ?? 0) > 0;

/** Negative if the periods overlap. */
const gapBetween = (a: JoinedAction, b: JoinedAction): number =>
  Math.max(a.fromMs - b.toMs, b.fromMs - a.toMs);
const overlap = (a: JoinedAction, b: JoinedAction): boolean => gapBetween(a, b) <= EVENT_LAG_MS;

const mayShareUser = ({ main: a }: JoinedAction, { main: b }: JoinedAction): boolean =>
  a.people.length === 0 || b.people.length === 0 || a.user === b.user;

/** The time at which Rollcall found a difference says nothing about an operation, and a profile starts none. */
function canHaveOperation({ main }: JoinedAction): boolean {
  const event = eventIn(main);
  return event !== undefined && event.sinceMs === undefined && !event.edit?.inherited;
}

/** Servers spell the paths of other objects differently in operations and events, so only the action is compared. */
const OPERATION_OF_EVENT: Rule = {
  keysOf: (each) =>
    each.main.action.startsWith('instance-')
      ? instancesOf(each).map((name) => `${familyOf(each)} ${name}`)
      : [familyOf(each)],
  isPart: (each) => isOperation(each) && !hasFailed(each) && !isMaintenance(each),
  belongsTo: (part, whole) =>
    canHaveOperation(whole) &&
    overlap(part, whole) &&
    (mayShareUser(part, whole) || whole.main.action === MIGRATED),
  extends: true,
};

/** The member that gets a request passes it on, and each other member runs an operation under that member's certificate. */
const NOTIFICATION: Rule = {
  keysOf: ({ main }) => [`${main.action} ${main.project} ${main.path}`],
  isPart: (each) =>
    isOperation(each) &&
    !hasFailed(each) &&
    each.main.instances.length === 0 &&
    each.main.people.every(isDescription),
  belongsTo: (part, whole) =>
    whole.fromMs < part.fromMs &&
    part.toMs <= whole.toMs &&
    part.main.members[0] !== whole.main.members[0] &&
    whole.main.path !== '',
};

/** Each member reports the edit of a network or a pool, and one stop can send two events. */
const ECHO: Rule = {
  keysOf: (each) => [`${familyOf(each)} ${each.main.project} ${each.main.path}`],
  isPart: (each) => (isEvent(each) || isOperation(each)) && !hasDifferences(each),
  belongsTo: (part, whole) =>
    overlap(part, whole) &&
    mayShareUser(part, whole) &&
    part.main.result === whole.main.result &&
    part.main.people.length <= whole.main.people.length &&
    isEvent(part) === isEvent(whole) &&
    (part.main.members[0] !== whole.main.members[0] || part.main.action !== whole.main.action),
};

const FREEZE = 'paused|resumed';
const STOP = `stopped|shutdown|${FREEZE}`;

/** The events, after `instance-`, that each action can send on its way. */
const STEPS: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    'instance-created': `started|${FREEZE}|updated|snapshot-created`,
    'instance-started': 'stopped|shutdown|ready',
    'instance-stopped': FREEZE,
    'instance-shutdown': FREEZE,
    'instance-restarted': `${STOP}|started`,
    'instance-deleted': `${STOP}|(?:snapshot|backup)-deleted`,
    'instance-restored': `${STOP}|started|updated`,
    'instance-rebuilt': `${STOP}|started|updated`,
    'instance-snapshot-created': FREEZE,
    'instance-backup-created': FREEZE,
    'instance-renamed': '(?:snapshot|backup)-renamed',
    [MIGRATED]: `${STOP}|started|updated|migrated|created|deleted|renamed|snapshot-(?:created|deleted)`,
  }).map(([action, steps]) => [action, new RegExp(`^instance-(?:${steps})$`)]),
);

function isStepOf(part: JoinedAction, whole: JoinedAction): boolean {
  const [{ action, isSideEffect }, family] = [part.main, familyOf(part)];
  if (!STEPS.get(whole.main.action)?.test(action) || whole.main.isSideEffect) return false;
  if (isTransfer(whole.main) && !hasFailed(whole)) return false;
  if (hasFailed(part)) return hasFailed(whole) && whole.main.action === MIGRATED && overlap(part, whole);
  // Somebody has asked for a pause that has an operation.
  if (/-(?:paused|resumed)$/.test(action) && hasOperation(part)) return false;
  if (isSideEffect) return true;
  // A stop after a successful start is a crash.
  if (whole.main.action === 'instance-started')
    return hasFailed(whole) && overlap(part, whole) && !hasOperation(part);
  // A forced deletion stops the instance before it finds that it is protected.
  if (hasFailed(whole))
    return whole.main.action !== 'instance-deleted' && overlap(part, whole) && !hasOperation(part);
  const isMove = whole.main.action === MIGRATED;
  // The receiving member's operation can end just after the move.
  if (isMove && action === 'instance-created' && isOperation(part)) return overlap(part, whole);
  const reachMs = isMove ? MINUTE_MS : SAME_COMMAND_MS;
  // The event of a move names nobody.
  const isOwn = isMove
    ? eventIn(part.main)?.maintenanceOf !== undefined ||
      part.main.people.every((name) => whole.records.some(({ people }) => people.includes(name)))
    : mayShareUser(part, whole);
  const isInOrder =
    family === 'stop' ? part.toMs <= whole.toMs : action === 'instance-started' && part.toMs >= whole.fromMs;
  const isInside = part.fromMs >= whole.fromMs && part.toMs <= whole.toMs;
  return isInside || (isInOrder && gapBetween(part, whole) <= reachMs && isOwn);
}

const STEP: Rule = {
  keysOf: instancesOf,
  isPart: (each) => (isEvent(each) || isOperation(each)) && !hasDifferences(each),
  belongsTo: isStepOf,
};

/** A client moves a volume with a transfer, a creation and then a deletion, all under one name. */
const stepOfVolumeMove = (action: string, previous: string): Rule => ({
  keysOf: ({ records }) => records.filter(operationIn).map(({ project, path }) => `${project} ${path}`),
  isPart: (each) => each.main.action === action && !hasFailed(each),
  belongsTo: (part, whole) =>
    isTransfer(whole.main) &&
    !hasFailed(whole) &&
    whole.records.some((each) => each.action === previous) &&
    mayShareUser(part, whole) &&
    gapBetween(part, whole) <= SAME_COMMAND_MS,
});

/** A copy transfers or freezes its source, which has another name. */
const SOURCE_OF_COPY: Rule = {
  keysOf: ({ main }) => [main.user ?? ''],
  isPart: (each) =>
    isTransfer(each.main)
      ? each.records.length === 1 && !hasFailed(each)
      : /^instance-(?:paused|resumed)$/.test(each.main.action) && !hasOperation(each),
  belongsTo: (part, whole) =>
    /^(?:instance|storage-volume)-created$/.test(whole.main.action) &&
    (isTransfer(part.main)
      ? Math.abs(part.toMs - whole.toMs) <= EVENT_LAG_MS
      : whole.records.some((each) => operationIn(each)?.description.startsWith('Copying')) &&
        gapBetween(part, whole) <= 0),
};

/** LXD moves an instance through a copy with a temporary name. */
const TEMPORARY_COPY: Rule = {
  keysOf: ({ main }) => [main.project ?? ''],
  isPart: (each) =>
    !hasFailed(each) && instancesOf(each).some((name) => isMoveCopy(parseQualifiedName(name).name)),
  belongsTo: (_part, { main }) => main.action === MIGRATED && !main.isSideEffect,
};

/** The problem says more than the event of the stop. */
const UNREQUESTED_STOP: Rule = {
  keysOf: instancesOf,
  isPart: (each) => familyOf(each) === 'stop' && each.main.people.length === 0 && !hasOperation(each),
  belongsTo: (part, whole) =>
    changeIn(whole.main)?.after === INSTANCE_PROBLEM_PHASES.stopped &&
    part.toMs <= whole.toMs &&
    gapBetween(part, whole) <= MINUTE_MS,
};

/** Another event has the differences of both edits. */
const MERGED_EDIT: Rule = {
  keysOf: instancesOf,
  isPart: ({ main }) => main.action === 'instance-updated' && eventIn(main)?.edit?.merged === true,
  belongsTo: (part, whole) => hasDifferences(whole) && gapBetween(part, whole) <= PROFILE_EDIT_MS,
};

/** The edit of a profile sends an event for each instance. One with differences stays, because it has no certain author. */
const PROFILE_ECHO: Rule = {
  keysOf: anywhere,
  isPart: (each) =>
    each.main.action === 'instance-updated' &&
    !hasDifferences(each) &&
    !hasOperation(each) &&
    (each.main.people.length === 0 || eventIn(each.main)?.edit?.inherited === true),
  belongsTo: (part, whole) =>
    whole.main.action === PROFILE_UPDATED && gapBetween(part, whole) <= PROFILE_EDIT_MS,
};

/** The server sends the event of an edit even if it rejects the edit. */
const REJECTED_EDIT: Rule = {
  keysOf: ({ main }) => (main.action.endsWith('-updated') ? [`${main.action} ${main.path}`] : []),
  isPart: (each) => isEvent(each) && !hasDifferences(each) && !hasOperation(each),
  belongsTo: (part, whole) => hasFailed(whole) && overlap(part, whole) && mayShareUser(part, whole),
};

const isOfReplication = ({ records }: JoinedAction): boolean =>
  records.some((each) => /replicat/i.test(operationIn(each)?.description ?? ''));

const REPLICATION_STEP: Rule = {
  keysOf: anywhere,
  isPart: (each) => isOfReplication(each) && !hasFailed(each),
  belongsTo: (part, whole) =>
    whole.main.action === 'replicator-run' && part.main.action !== 'replicator-run' && overlap(part, whole),
};

/** The event of a replicator's run comes at its end, whatever the result. */
const FAILED_RUN: Rule = {
  keysOf: ({ main }) => (main.action === 'replicator-run' ? [main.path] : []),
  isPart: isEvent,
  belongsTo: (part, whole) => hasFailed(whole) && overlap(part, whole),
};

/** The instances of `lxc stop --all` have operations of their own. */
const BULK_REQUEST: Rule = {
  keysOf: ({ main }) => [main.user ?? ''],
  isPart: (each) => each.main.action === 'Updating the state of multiple instances' && !hasFailed(each),
  belongsTo: (part, whole) => whole.main.action.startsWith('instance-') && overlap(part, whole),
};

/** A poll shows what the event of a member's edit has changed. */
const EVENT_OF_CHANGE: Rule = {
  keysOf: ({ main }) => [main.path],
  isPart: (each) => isEvent(each) && each.main.action.startsWith('cluster-member-') && !isMaintenance(each),
  belongsTo(part, whole) {
    const kind = changeIn(whole.main)?.kind;
    const hasAuthor = part.main.people.every((name) => whole.main.people.includes(name));
    return (
      kind !== undefined &&
      MEMBER_EDITS.includes(kind) &&
      hasAuthor &&
      gapBetween(part, whole) <= CONFIRMATION_MS
    );
  },
};

/** The changes that only confirm an event. */
const CONFIRMED: Readonly<Record<string, string>> = {
  'cluster-groups': 'cluster-group-',
  certificate: 'cluster-certificate-',
  pin: 'cluster-certificate-',
};

const CHANGE_OF_EVENT: Rule = {
  keysOf: anywhere,
  isPart: ({ main }) => main.source.kind === 'change' && Object.hasOwn(CONFIRMED, main.action),
  belongsTo: (part, whole) =>
    isEvent(whole) &&
    whole.main.action.startsWith(CONFIRMED[part.main.action] ?? '') &&
    gapBetween(part, whole) <= MINUTE_MS,
};

function isMaintenance({ main: { action } }: JoinedAction): boolean {
  return action === EVACUATED || action === RESTORED;
}

/** A failure is never hidden in a success. Of equal results, the user of Rollcall and the server's error say most. */
const weightOf = ({ main }: JoinedAction): number =>
  10 * ['unknown', 'done', 'canceled', 'failed'].indexOf(main.result) +
  ['change', 'lifecycle', 'operation', 'action'].indexOf(main.source.kind);

/** An evacuation or restore ends with up to four records. Two of one type are those of two attempts. */
const END_OF_MAINTENANCE: Rule = {
  keysOf: (each) => (isMaintenance(each) ? [`${each.main.action} ${each.main.path}`] : []),
  isPart: isMaintenance,
  belongsTo: (part, whole) =>
    weightOf(part) < weightOf(whole) &&
    Math.abs(part.toMs - whole.main.atMs) <= CONFIRMATION_MS &&
    whole.records.every(({ source }) => source.kind !== part.main.source.kind),
  extends: true,
};

const MAINTENANCE_STATUS = /^(?:Evacuat|Restoring)/;

const START_OF_MAINTENANCE: Rule = {
  keysOf: ({ main }) => [main.path],
  isPart({ main }) {
    const { kind, before, after } = changeIn(main) ?? {};
    return (
      main.action === MAINTENANCE_STARTED ||
      (kind === 'status' && [before, after].some((each) => MAINTENANCE_STATUS.test(each ?? '')))
    );
  },
  belongsTo: (part, whole) => isMaintenance(whole) && part.toMs <= whole.toMs + CONFIRMATION_MS,
};

/** The events of an action in Rollcall already name its user. */
const OPERATOR_ACTION: Rule = {
  keysOf: anywhere,
  isPart: ({ main }) =>
    main.action.startsWith('rollcall-') && main.source.kind === 'action' && main.action !== 'rollcall-run',
  belongsTo(part, whole) {
    if (
      part.main.result !== whole.main.result ||
      whole.main.source.kind === 'action' ||
      !overlap(part, whole)
    )
      return false;
    const what = part.main.source.kind === 'action' ? part.main.source.action.what.split(/,? /) : [];
    if (hasFailed(whole)) return instancesOf(whole).some((name) => what.includes(name));
    return whole.records.some((each) => eventIn(each)?.operator !== undefined);
  },
};

const RULES: readonly Rule[] = [
  OPERATION_OF_EVENT,
  NOTIFICATION,
  ECHO,
  STEP,
  TEMPORARY_COPY,
  stepOfVolumeMove('storage-volume-created', 'storage-volume-migrated'),
  stepOfVolumeMove('storage-volume-deleted', 'storage-volume-created'),
  SOURCE_OF_COPY,
  UNREQUESTED_STOP,
  MERGED_EDIT,
  REJECTED_EDIT,
  PROFILE_ECHO,
  FAILED_RUN,
  REPLICATION_STEP,
  BULK_REQUEST,
  EVENT_OF_CHANGE,
  CHANGE_OF_EVENT,
  END_OF_MAINTENANCE,
  START_OF_MAINTENANCE,
  OPERATOR_ACTION,
];

/** A script can repeat one request thousands of times an hour, so only the nearest actions are compared. */
const MAX_NEIGHBORS = 2000;

/** Returns the nearest whole. Of two events, an operation takes the one that has none yet. */
function findWhole(
  rule: Rule,
  part: JoinedAction,
  lists: readonly (readonly JoinedAction[])[],
  joined: ReadonlySet<JoinedAction>,
): JoinedAction | undefined {
  const { atMs } = part.main;
  let [best, lowestCost]: [JoinedAction | undefined, number] = [undefined, Infinity];
  for (const list of lists) {
    const indexAfter = (ms: number): number => bisect(list, ({ main }) => main.atMs > ms);
    const index = indexAfter(atMs);
    const first = Math.max(index - MAX_NEIGHBORS, indexAfter(atMs - JOIN_REACH_MS));
    for (const whole of list.slice(
      first,
      Math.min(index + MAX_NEIGHBORS, indexAfter(atMs + JOIN_REACH_MS)),
    )) {
      if (whole === part || joined.has(whole) || !rule.belongsTo(part, whole)) continue;
      const isTaken = rule === OPERATION_OF_EVENT && hasOperation(whole);
      const cost =
        Math.max(0, gapBetween(part, whole)) +
        Math.abs(whole.main.atMs - atMs) / JOIN_REACH_MS +
        (isTaken ? JOIN_REACH_MS : 0);
      if (cost < lowestCost) [best, lowestCost] = [whole, cost];
    }
  }
  return best;
}

function apply(actions: readonly JoinedAction[], rule: Rule): readonly JoinedAction[] {
  const parts = actions.filter(rule.isPart);
  if (parts.length === 0) return actions;
  const byKey = new Map<string, JoinedAction[]>();
  for (const action of actions)
    for (const key of rule.keysOf(action))
      byKey
        .set(key, byKey.get(key) ?? [])
        .get(key)
        ?.push(action);
  const joined = new Set<JoinedAction>();
  // The latest goes first, so that the earliest of equal records remains.
  for (const part of parts.toReversed()) {
    const lists = rule.keysOf(part).map((key) => byKey.get(key) ?? []);
    const whole = findWhole(rule, part, lists, joined);
    if (whole === undefined) continue;
    whole.records.push(...part.records);
    if (rule.extends)
      [whole.fromMs, whole.toMs] = [Math.min(whole.fromMs, part.fromMs), Math.max(whole.toMs, part.toMs)];
    joined.add(part);
  }
  return actions.filter((action) => !joined.has(action));
}

/** `records` and the result are sorted oldest first. */
export function joinRecords(records: readonly ActivityRecord[]): readonly JoinedAction[] {
  const separate = records.map((main) => ({ main, records: [main], fromMs: main.fromMs, toMs: main.atMs }));
  return RULES.reduce<readonly JoinedAction[]>(apply, separate);
}
