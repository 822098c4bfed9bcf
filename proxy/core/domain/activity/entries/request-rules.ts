/** Joins the operations and events that one request causes. */

import { EVENT_LAG_MS, PROFILE_EDIT_MS, PROFILE_UPDATED } from '#core/domain/edits/edit-events.ts';
import { MIGRATED, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Difference } from '#core/wire/event.ts';
import { isDescription } from '../operator.ts';
import { INSTANCE_PROBLEM_PHASES } from '../problem-changes.ts';
import {
  type JoinedAction,
  type Rule,
  anywhere,
  familyOf,
  gapBetween,
  hasDifferences,
  hasFailed,
  hasOperation,
  instancesOf,
  isEvent,
  isMaintenance,
  isOperation,
  mayShareUser,
  overlap,
} from './joined-action.ts';
import { OPERATION_CANCELED, TOKEN_ENDED, changeIn, eventIn, isTransfer, operationIn } from './records.ts';

/** A client sends the requests of one command within this time, as for `lxc delete --force`. */
const SAME_COMMAND_MS = 10 * SECOND_MS;

/** An edit that polling detected has no exact time to match, and an edit inherited from a profile has no operation. */
function canHaveOperation({ main }: JoinedAction): boolean {
  const event = eventIn(main);
  return event !== undefined && event.sinceMs === undefined && !event.edit?.inherited;
}

/** On Incus, the operation of a rename has the old name. */
const formerNames = ({ main }: JoinedAction): string[] =>
  main.formerly === undefined ? [] : [main.formerly];

/** Servers spell the paths of other objects differently in operations and events, so only the action is compared. */
const OPERATION_OF_EVENT: Rule = {
  keysOf: (each) =>
    each.main.action.startsWith('instance-')
      ? [...instancesOf(each), ...formerNames(each)].map((name) => `${familyOf(each)} ${name}`)
      : [familyOf(each)],
  isPart: (each) => isOperation(each) && !hasFailed(each) && !isMaintenance(each),
  belongsTo: (part, whole) =>
    canHaveOperation(whole) &&
    overlap(part, whole) &&
    (mayShareUser(part, whole) || whole.main.action === MIGRATED),
  extends: true,
  // A move has an operation on each member.
  isTaken: (whole) => hasOperation(whole) && whole.main.action !== MIGRATED,
};

/** The member that gets a request passes it on, and each other member runs an operation under that member's certificate. */
const NOTIFICATION: Rule = {
  keysOf: ({ main }) => [`${main.action} ${main.project} ${main.path}`],
  isPart: (each) =>
    isOperation(each) && each.main.instances.length === 0 && each.main.people.every(isDescription),
  belongsTo: (part, whole) =>
    (!hasFailed(part) || whole.main.result === part.main.result) &&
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
    // Two members report two moves of one instance.
    !(isEvent(part) && part.main.action === MIGRATED) &&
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
  // A pause or resume with its own operation was requested, so it is not a side effect.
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
  const isInside = part.fromMs >= whole.fromMs && part.toMs <= whole.toMs;
  // A client sends no further request for a move, so a stop or a start with its own operation is another command.
  if (isMove && hasOperation(part) && eventIn(part.main)?.maintenanceOf === undefined) return isInside;
  const reachMs = isMove ? MINUTE_MS : SAME_COMMAND_MS;
  // The event of a move names nobody.
  const isOwn = isMove
    ? eventIn(part.main)?.maintenanceOf !== undefined ||
      part.main.people.every((name) => whole.records.some(({ people }) => people.includes(name)))
    : mayShareUser(part, whole);
  const isInOrder =
    family === 'stop' ? part.toMs <= whole.toMs : action === 'instance-started' && part.toMs >= whole.fromMs;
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

const differencesIn = ({ main }: JoinedAction): Difference[] => eventIn(main)?.edit?.differences ?? [];

/** The edit of a profile sends an event for each instance. One with further differences stays, because it has no certain author. */
const PROFILE_ECHO: Rule = {
  keysOf: anywhere,
  isPart: (each) =>
    each.main.action === 'instance-updated' &&
    !hasOperation(each) &&
    (eventIn(each.main)?.edit?.inherited === true ||
      (each.main.people.length === 0 && !hasDifferences(each))),
  belongsTo: (part, whole) =>
    whole.main.action === PROFILE_UPDATED &&
    gapBetween(part, whole) <= PROFILE_EDIT_MS &&
    differencesIn(part).every((own) => differencesIn(whole).some((each) => jsonEqual(each, own))),
};

/** The server sends the event of an edit even if it rejects the edit. */
const REJECTED_EDIT: Rule = {
  keysOf: ({ main }) => (main.action.endsWith('-updated') ? [`${main.action} ${main.path}`] : []),
  isPart: (each) => isEvent(each) && !hasDifferences(each) && !hasOperation(each),
  belongsTo: (part, whole) => hasFailed(whole) && overlap(part, whole) && mayShareUser(part, whole),
};

const isOfReplication = ({ records }: JoinedAction): boolean =>
  records.some((each) => /replicat/i.test(operationIn(each)?.description ?? ''));

/** The member that has the instance sends it with the operation of a move, although the instance stays. */
const TRANSFER_OF_REPLICA: Rule = {
  keysOf: instancesOf,
  isPart: (each) => each.main.action === MIGRATED && each.records.every(operationIn),
  belongsTo: (part, whole) =>
    whole.main.action === 'Replicating instance' &&
    overlap(part, whole) &&
    (!hasFailed(part) || hasFailed(whole)),
};

/** On LXD 6, the operation that receives an instance from another server names only the project. */
const RECEIVED_INSTANCE: Rule = {
  keysOf: ({ main }) => (main.action === 'instance-created' ? [`${main.project} ${main.user}`] : []),
  isPart: (each) => isOperation(each) && !hasFailed(each) && each.main.instances.length === 0,
  belongsTo: (part, whole) => isEvent(whole) && overlap(part, whole),
  isTaken: hasOperation,
};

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

/** The server cancels the operation of a token when that is used or revoked. */
const END_OF_TOKEN: Rule = {
  keysOf: ({ main }) => [operationIn(main)?.id ?? eventIn(main)?.subject ?? ''],
  isPart: ({ main }) => main.action === OPERATION_CANCELED,
  belongsTo: (_part, whole) => whole.main.action === TOKEN_ENDED,
  extends: true,
};

const USE_OF_TOKEN: Rule = {
  keysOf: anywhere,
  isPart: ({ main, records }) =>
    main.action === TOKEN_ENDED && records.every((each) => !eventIn(each)?.requestor?.username),
  belongsTo: (part, whole) =>
    /^(?:certificate-created|cluster-member-added)$/.test(whole.main.action) &&
    Math.abs(whole.main.atMs - part.toMs) <= EVENT_LAG_MS,
};

/** Each rule works on the result of those before it. */
export const REQUEST_RULES: readonly Rule[] = [
  OPERATION_OF_EVENT,
  RECEIVED_INSTANCE,
  NOTIFICATION,
  ECHO,
  TRANSFER_OF_REPLICA,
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
  END_OF_TOKEN,
  USE_OF_TOKEN,
];
