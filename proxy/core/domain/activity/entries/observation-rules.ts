/** Joins what Rollcall has observed or done itself with the server's records of the same action. */

import { EVENT_LAG_MS } from '#core/domain/edits/edit-events.ts';
import { CONFIRMATION_MS, MEMBER_EDITS } from '#core/domain/edits/member-edits.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import {
  type JoinedAction,
  type Rule,
  anywhere,
  gapBetween,
  hasFailed,
  instancesOf,
  isEvent,
  isMaintenance,
  overlap,
} from './joined-action.ts';
import { MAINTENANCE_STARTED, changeIn, eventIn } from './records.ts';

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
    // A failed attempt can be repeated at once, but a success cannot, so its records may come from clocks that differ.
    (part.toMs >= whole.fromMs - EVENT_LAG_MS ||
      (part.main.result === 'done' && whole.main.result === 'done')) &&
    Math.abs(part.toMs - whole.main.atMs) <= CONFIRMATION_MS &&
    whole.records.every(({ source }) => source.kind !== part.main.source.kind),
  extends: true,
  // A short attempt can lack a record, and must not take that of an earlier one.
  isOldestFirst: true,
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

const RESTART_OF_UPGRADE: Rule = {
  keysOf: ({ main }) => [main.path],
  isPart: ({ main }) => main.action === 'daemon-restart',
  belongsTo: (part, whole) => whole.main.action === 'version' && gapBetween(part, whole) <= MINUTE_MS,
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
    if (hasFailed(whole)) return instancesOf(whole).some((name) => instancesOf(part).includes(name));
    return whole.records.some((each) => eventIn(each)?.operator !== undefined);
  },
};

/** Each rule works on the result of those before it. */
export const OBSERVATION_RULES: readonly Rule[] = [
  EVENT_OF_CHANGE,
  CHANGE_OF_EVENT,
  END_OF_MAINTENANCE,
  START_OF_MAINTENANCE,
  RESTART_OF_UPGRADE,
  OPERATOR_ACTION,
];
