/** Words a joined action. What no rule knows is left in the server's words. */

import { MIGRATED } from '#core/domain/instances/instance-events.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import { describeInstanceOutcomes, describePredicate } from '../action.ts';
import { describeEvent, parseAction } from '../format-event.ts';
import { describeRepeats } from '../operation.ts';
import { type ProductOfVersion, describeStoredChange } from './describe-change.ts';
import { type Wording, state } from './entry.ts';
import type { JoinedAction } from './joined-action.ts';
import {
  type ActivityRecord,
  EVACUATED,
  MAINTENANCE_STARTED,
  RESTORED,
  eventIn,
  isTransfer,
} from './records.ts';
import { parseSubject } from './subject.ts';

/** What a failed or canceled request was for. */
const ATTEMPTS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    created: 'creation',
    updated: 'edit',
    renamed: 'rename',
    deleted: 'deletion',
    started: 'start',
    stopped: 'stop',
    restarted: 'restart',
    paused: 'pause',
    resumed: 'resume',
    rebuilt: 'rebuild',
    migrated: 'move',
    restored: 'restore',
    evacuated: 'evacuation',
    run: 'run',
  }),
);
const SPECIAL_ATTEMPTS: ReadonlyMap<string, string> = new Map([
  ['instance-backup-created', 'the backup of'],
  ['instance-snapshot-created', 'a snapshot of'],
  ['instance-restored', 'the snapshot restore of'],
  ['instance-exec', 'a command in'],
]);

const ENDINGS = {
  failed: 'failed',
  canceled: 'was canceled',
  unknown: 'ended with an unknown result',
  done: 'finished',
} as const;

/** The words of the events that happen inside an instance. */
const IN_INSTANCE: ReadonlyMap<string, string> = new Map([
  ['instance-exec', 'ran a command in'],
  ['instance-console', 'opened the console of'],
  ['instance-file-pushed', 'uploaded a file to'],
  ['instance-file-retrieved', 'read a file from'],
  ['instance-log-retrieved', 'read a log of'],
  ['instance-file-deleted', 'deleted a file in'],
]);

/** What a person did in the events whose subject has no name. */
const PREDICATES: ReadonlyMap<string, string> = new Map([
  ['cluster-certificate-updated', 'changed the cluster certificate'],
  ['cluster-token-created', 'created a join token'],
  ['config-updated', 'changed the server configuration'],
]);

const CLIENT_VERBS: ReadonlyMap<string, string> = new Map([
  ['certificate-created', 'trusted'],
  ['certificate-deleted', 'removed'],
  ['identity-created', 'added'],
  ['identity-deleted', 'removed'],
]);

/** An operation without an event is worded like the event that it would have sent. */
const asEvent = (record: ActivityRecord): LifecycleEvent =>
  eventIn(record) ?? {
    atMs: record.atMs,
    action: record.action,
    source: record.path,
    subject: decodePathSegment(record.path.split('/').at(-1) ?? ''),
    project: record.project,
    location: null,
    requestor: null,
  };

function describeDetails({ records }: JoinedAction, event: LifecycleEvent, pool: string | undefined): string {
  const { action, location, snapshot, isUnrestricted } = event;
  const start = records.map(eventIn).find((each) => each?.action === 'instance-started');
  const to = event.movedTo ?? (start?.location === location ? null : start?.location);
  const cause = records.map((each) => eventIn(each)?.maintenanceOf).find(Boolean);
  return [
    pool !== undefined && `in pool ${pool}`,
    // The instances of an evacuation go to different members, and still share a row.
    action === MIGRATED && location !== null && location !== cause && `from ${location}`,
    action === MIGRATED && to && `to ${to}`,
    action.endsWith('-restored') &&
      action !== RESTORED &&
      (snapshot ? `from the snapshot ${snapshot}` : 'from a snapshot'),
    isUnrestricted && action.endsWith('-created') && 'without restrictions',
  ]
    .filter(Boolean)
    .join(' ');
}

/** The operation on a snapshot or backup can name only the instance, which must not read as created or deleted itself. */
const findUnnamedCopy = (action: string, subject: Wording['subject']): string | undefined =>
  subject?.noun === 'instance' ? /^instance-(snapshot|backup)-/.exec(action)?.[1] : undefined;

function describeSuccess(joined: JoinedAction): Wording {
  const { main, records } = joined;
  const event = asEvent(main);
  const { action, edit, sinceMs, subjectName } = event;
  const parsed = parseAction(event);
  const [found, pool] = parseSubject(main, parsed?.noun);
  const subject = found && { ...found, name: subjectName ?? found.name };
  const { before, name, after: predicate } = describeEvent(event);
  const isLaunch =
    action === 'instance-created' && records.some((each) => each.action === 'instance-started');
  // The refresh of a copy has the operation of a creation, and the event of an edit.
  const isRefresh =
    action === 'instance-created' &&
    !eventIn(main) &&
    records.some((each) => each.action === 'instance-updated');
  const isRegular = name !== '' && parsed !== null && before === parsed.noun;
  const copy = findUnnamedCopy(action, subject);
  const verb =
    IN_INSTANCE.get(action) ??
    (copy && parsed ? `${parsed.verb} a ${copy} of` : undefined) ??
    CLIENT_VERBS.get(action) ??
    (main.formerly && `renamed ${main.formerly} to`) ??
    (isRefresh ? 'refreshed' : undefined) ??
    (isLaunch ? 'launched' : action === 'replicator-run' ? 'ran' : isRegular ? parsed.verb : undefined);
  const isOpen = event.isUnrestricted && action.endsWith('-updated');
  const more = {
    ...(isOpen && { note: 'it now has no restrictions' }),
    ...(edit && { edit }),
    ...(sinceMs !== undefined && { sinceMs }),
  };
  if (verb !== undefined && subject !== null) {
    const after = describeDetails(joined, event, pool);
    return { subject, phrase: { verb, ...(after && { after }) }, ...more };
  }
  const byPerson = main.people.length > 0 && PREDICATES.get(action);
  if (byPerson) return { subject: null, phrase: { predicate: byPerson, followsPerson: true } };
  if (name === '') return { subject: null, phrase: { predicate: before }, ...more };
  // Without a known verb, `name` begins with the server's name of the event.
  const lead = before === '' && predicate === '' ? action : before;
  return { subject, phrase: { lead, ...state(predicate) }, ...more };
}

function describeAttempt({ main }: JoinedAction, error: string | null | undefined): Wording | null {
  const { action, result } = main;
  const attempt = ATTEMPTS.get(action.slice(action.lastIndexOf('-') + 1));
  const [found] = parseSubject(main, parseAction(asEvent(main))?.noun);
  const special = SPECIAL_ATTEMPTS.get(action);
  const copy = findUnnamedCopy(action, found);
  const lead = special ?? (attempt && `the ${attempt} of${copy ? ` a ${copy} of` : ''}`);
  if (lead === undefined || found === null) return null;
  const subject = special ? { noun: 'instance', name: main.instances.join(', ') } : found;
  return { subject, phrase: { lead, ...state(ENDINGS[result]) }, ...(error && { quote: error }) };
}

function describeOperation(joined: JoinedAction, operation: Operation): Wording {
  const { main } = joined;
  const { description, err } = operation;
  if (operation.class === 'token')
    return {
      subject: null,
      phrase: { predicate: 'a token was used, was revoked or expired' },
      // Incus does not say what it is for.
      ...(description.includes('token') && { quote: description }),
    };
  const [subject] = parseSubject(main);
  const mayBeCopy = isTransfer(main) && !joined.records.some(({ action }) => action.endsWith('-deleted'));
  const isKnown = main.action !== description && subject !== null && !mayBeCopy;
  if (isKnown && main.result === 'done') return describeSuccess(joined);
  const note = describeRepeats(operation);
  return (
    (isKnown ? describeAttempt(joined, err) : null) ?? {
      subject,
      phrase: { lead: `“${description}”${subject ? ' for' : ''}`, ...state(ENDINGS[main.result]) },
      ...(err !== '' && { quote: err }),
      ...(note !== null && { note }),
    }
  );
}

function findError({ source, action }: ActivityRecord): string | null {
  if (source.kind === 'action') return source.action.message;
  if (source.kind === 'operation') return source.operation.err;
  // The note of a start has its author instead.
  const isEnd =
    source.kind === 'change' && source.change.kind === 'maintenance' && action !== MAINTENANCE_STARTED;
  return isEnd ? source.change.note : null;
}

function describeMaintenance(joined: JoinedAction): Wording | null {
  const { main, records } = joined;
  const [subject] = parseSubject(main);
  const verb = main.action === EVACUATED ? 'evacuated' : 'restored';
  const wording =
    main.result === 'done'
      ? subject && { subject, phrase: { verb } }
      : describeAttempt(joined, records.map(findError).find(Boolean));
  const [note] = records.flatMap(({ source }) =>
    source.kind === 'action' ? describeInstanceOutcomes(source.action) : [],
  );
  return wording && { ...wording, ...(note && { note }) };
}

export function describe(joined: JoinedAction, productOf: ProductOfVersion): Wording {
  const { source, action } = joined.main;
  const maintenance = action === EVACUATED || action === RESTORED ? describeMaintenance(joined) : null;
  if (maintenance !== null) return maintenance;
  switch (source.kind) {
    case 'lifecycle':
      return describeSuccess(joined);
    case 'operation':
      return describeOperation(joined, source.operation);
    case 'change':
      return describeStoredChange(joined, source.change, productOf);
    case 'action': {
      const { message } = source.action;
      return {
        subject: null,
        phrase: { predicate: describePredicate(source.action), followsPerson: true },
        ...(message && { quote: message }),
      };
    }
    case 'warning': {
      const { type, last_message: quote } = source.warning;
      const hasBegun = source.phase === 'began';
      const predicate = `the warning “${type}” ${hasBegun ? 'was raised' : 'ended'}`;
      return { subject: null, phrase: { predicate }, ...(hasBegun && quote !== '' && { quote }) };
    }
  }
}
