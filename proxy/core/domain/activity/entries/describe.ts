/** Words a joined action. What no rule knows is left in the server's words. */

import { shortFingerprint } from '#core/domain/access/trust.ts';
import { MIGRATED, STOP_EVENTS } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import { plainMessage } from '#core/domain/text/plain-message.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import { describeAction } from '../action.ts';
import { describeChange } from '../change.ts';
import { describeEvents, parseAction } from '../format-event.ts';
import { describeRepeats } from '../operation.ts';
import { isFingerprint } from '../operator.ts';
import { instancePhrase, withOutcome } from '../problem-changes.ts';
import type { Entry, StatePhrase, Subject } from './entry.ts';
import type { JoinedAction } from './join.ts';
import { type ActivityRecord, EVACUATED, RESTORED, eventIn, isTransfer, operationIn } from './records.ts';

/** Returns `LXD` or `Incus` for a version that the cluster has run. */
export type ProductOfVersion = (version: string) => string | undefined;

type Wording = Pick<Entry, 'subject' | 'phrase'> &
  Partial<Pick<Entry, 'edit' | 'quote' | 'note' | 'sinceMs'>>;

const state = (predicate: string, plural = predicate): StatePhrase => ({ predicate, plural });
const passive = (rest: string): StatePhrase => state(`was ${rest}`, `were ${rest}`);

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

const CLIENT_VERBS: ReadonlyMap<string, string> = new Map([
  ['certificate-created', 'trusted'],
  ['certificate-deleted', 'removed'],
  ['identity-created', 'added'],
  ['identity-deleted', 'removed'],
]);

const nounOfCollection = (collection: string): string => collection.replace(/s$/, '').replaceAll('-', ' ');

/** Returns the subject, and the pool if it is a volume. `noun` is that of the action, if it has one. */
function parseSubject(
  { action, path, project, instances }: ActivityRecord,
  noun?: string,
): [Subject | null, pool?: string] {
  const [, , collection, ...rest] = path.split('/').map(decodePathSegment);
  const [first, part, third] = rest;
  if (collection === undefined || first === undefined) return [null];
  if (collection === 'instances') {
    const name = instances.join(', ');
    // LXD gives a log file the path of a backup.
    const isCopy =
      (part === 'snapshots' || part === 'backups') && third !== undefined && !action.includes('-log-');
    return [isCopy ? { noun: nounOfCollection(part), name: `${name}/${third}` } : { noun: 'instance', name }];
  }
  const last = rest.at(-1) ?? first;
  if (collection === 'cluster' && first === 'members')
    return [part === undefined ? null : { noun: 'member', name: part }];
  if (collection === 'storage-pools' && part === 'volumes') {
    const [volume = '', copies, copy] = rest.slice(3);
    // Before Incus 7, the event of a custom volume has its project before its name.
    const own = volume.startsWith(`${project}_`) ? volume.slice(`${project}_`.length) : volume;
    const name = qualifiedName({
      project: project ?? 'default',
      name: copy === undefined ? own : `${own}/${copy}`,
    });
    return [{ noun: copies === undefined ? 'volume' : `volume ${nounOfCollection(copies)}`, name }, first];
  }
  const name = isFingerprint(last) ? shortFingerprint(last) : last;
  return [
    {
      noun: collection === 'certificates' ? 'client' : noun || nounOfCollection(rest.at(-2) ?? collection),
      name: collection === 'projects' ? name : qualifiedName({ project: project ?? 'default', name }),
    },
  ];
}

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
  const { action, location, previousName, snapshot, maintenanceOf, isUnrestricted } = event;
  const start = records.map(eventIn).find((each) => each?.action === 'instance-started');
  const to = event.movedTo ?? (start?.location === location ? null : start?.location);
  const cause = maintenanceOf ?? records.map((each) => eventIn(each)?.maintenanceOf).find(Boolean);
  return [
    pool !== undefined && `in pool ${pool}`,
    // The instances of an evacuation go to different members, and still share a row.
    action === MIGRATED && location !== null && location !== cause && `from ${location}`,
    action === MIGRATED && to && `to ${to}`,
    action.endsWith('-restored') &&
      action !== RESTORED &&
      (snapshot ? `from the snapshot ${snapshot}` : 'from a snapshot'),
    previousName !== undefined && action !== MIGRATED && `from ${previousName}`,
    isUnrestricted && !action.endsWith('-deleted') && 'without restrictions',
    cause && `for the maintenance of ${cause}`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describeSuccess(joined: JoinedAction): Wording {
  const { main, records } = joined;
  const event = asEvent(main);
  const { action, edit, sinceMs, subjectName } = event;
  const parsed = parseAction(event);
  const [found, pool] = parseSubject(main, parsed?.noun);
  const subject = found && { ...found, name: subjectName ?? found.name };
  const { before, name, after: predicate } = describeEvents([event]);
  const isLaunch =
    action === 'instance-created' && records.some((each) => each.action === 'instance-started');
  // The refresh of a copy has the operation of a creation, and the event of an edit.
  const isRefresh =
    action === 'instance-created' &&
    !eventIn(main) &&
    records.some((each) => each.action === 'instance-updated');
  const isRegular = name !== '' && parsed !== null && before === parsed.noun;
  const verb =
    IN_INSTANCE.get(action) ??
    CLIENT_VERBS.get(action) ??
    (isRefresh ? 'refreshed' : undefined) ??
    (isLaunch ? 'launched' : action === 'replicator-run' ? 'ran' : isRegular ? parsed.verb : undefined);
  const more = { ...(edit && { edit }), ...(sinceMs !== undefined && { sinceMs }) };
  if (verb !== undefined && subject !== null) {
    const after = describeDetails(joined, event, pool);
    return { subject, phrase: { verb, ...(after && { after }) }, ...more };
  }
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
  const lead = special ?? (attempt && `the ${attempt} of`);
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
      quote: description,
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

function describeVersion({ before, after }: RecordedChange, productOf: ProductOfVersion): StatePhrase {
  const [earlier, later] = [before, after].map((version) => productOf(version ?? ''));
  if (earlier && later && earlier !== later)
    return passive(`migrated from ${earlier} ${before} to ${later} ${after}`);
  const isNewer = (after ?? '').localeCompare(before ?? '', 'en', { numeric: true }) > 0;
  const from = [earlier ?? later, before].filter(Boolean).join(' ');
  return passive(`${isNewer ? 'upgraded' : 'downgraded'} from ${from} to ${after}`);
}

function phraseOfChange(
  change: RecordedChange,
  hasAuthor: boolean,
  productOf: ProductOfVersion,
): Pick<Wording, 'phrase' | 'note'> {
  const { kind, before, after } = change;
  const text = describeChange(change);
  switch (kind) {
    case 'version':
      return { phrase: describeVersion(change, productOf) };
    case 'member-added':
    case 'reboot':
      return { phrase: state(text) };
    case 'member-removed':
      return { phrase: hasAuthor ? { verb: 'removed', after: 'from the cluster' } : state(text) };
    case 'member-renamed':
      return { phrase: { verb: 'renamed', after: `from ${before}` } };
    case 'daemon-restart':
      return { phrase: { lead: 'the daemon of', ...state('restarted') } };
    case 'status':
      return { phrase: state(`became ${after}`) };
    case 'answering':
      return {
        phrase: state(
          { answering: 'responded again', wrong: 'gave an unexpected response' }[after ?? ''] ??
            'stopped responding',
        ),
      };
    case 'kernel':
      return { phrase: state(`changed from kernel ${before} to ${after}`) };
    case 'healing':
      return before === null
        ? { phrase: passive(text) }
        : { phrase: { lead: 'healing restarted the instances of', predicate: '' }, note: before };
    case 'roles':
    case 'leader':
      return hasAuthor ? { phrase: { verb: 'changed' }, note: text } : { phrase: { predicate: text } };
    case 'groups':
    case 'failure-domain':
    case 'description':
    case 'config':
      return { phrase: { verb: 'changed' }, note: text };
    default:
      return change.member === null
        ? { phrase: { predicate: text } }
        : { phrase: { predicate: '' }, note: text };
  }
}

function describeStoredChange(
  joined: JoinedAction,
  stored: RecordedChange,
  productOf: ProductOfVersion,
): Wording {
  const change = withOutcome(stored);
  const { kind, member, before, after, note, sinceMs } = change;
  const time = sinceMs === null ? {} : { sinceMs };
  if (kind === 'instance-problem') {
    const phrase = { predicate: instancePhrase(after, sinceMs) ?? '' };
    return { subject: { noun: 'instance', name: before ?? '' }, phrase, ...time, ...(note && { note }) };
  }
  const hasQuote = note && !['reboot', 'maintenance'].includes(kind);
  return {
    subject: member === null ? null : { noun: 'member', name: member },
    ...phraseOfChange(change, joined.main.people.length > 0, productOf),
    ...time,
    ...(hasQuote && { quote: plainMessage(note) }),
  };
}

function describeMaintenance(joined: JoinedAction): Wording | null {
  const { main, records } = joined;
  const errors = records.map(({ source }) =>
    source.kind === 'action'
      ? source.action.message
      : source.kind === 'change' && source.change.kind === 'maintenance'
        ? source.change.note
        : source.kind === 'operation'
          ? source.operation.err
          : null,
  );
  if (main.result !== 'done')
    return describeAttempt(
      joined,
      errors.find((each) => each && !each.startsWith('by ')),
    );
  const [subject] = parseSubject(main);
  return subject && { subject, phrase: { verb: main.action === EVACUATED ? 'evacuated' : 'restored' } };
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
        phrase: { predicate: describeAction(source.action) },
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

/**
 * Names a person only on direct evidence. Rollcall knows who used its certificate. Otherwise, the event names the
 * client, or else the operation. Of the operations of a move, members start all but the oldest.
 */
export function findPeople({ main, records }: JoinedAction): string[] {
  const operator = records.find(({ source }) => source.kind === 'action');
  if (operator !== undefined && operator.people.length > 0) return operator.people;
  if (main.people.length > 0) return main.people;
  const event = eventIn(main);
  if (event?.requestor?.protocol === 'cluster' || event?.edit?.inherited) return [];
  const isStop = (action: string): boolean => STOP_EVENTS.has(action) && STOP_EVENTS.has(main.action);
  const requests = records
    .filter(({ action, source }) => action === main.action || isStop(action) || source.kind === 'change')
    .filter(
      (each) =>
        each.people.length > 0 &&
        (operationIn(each) !== undefined || main.instances.length === 0 || isStop(each.action)),
    )
    .toSorted((a, b) => a.fromMs - b.fromMs);
  const people = uniqueOf(requests.flatMap((each) => each.people));
  return main.action === MIGRATED || people.length === 1 ? people.slice(0, 1) : [];
}
