/** Brings stored events, operations, warnings, operator actions and changes into one shape, so that they can be joined. */

import { joinEdits } from '#core/domain/edits/join.ts';
import { MEMBER_EDITS, eventsBehind } from '#core/domain/edits/member-edits.ts';
import { withoutCopyFreezes } from '#core/domain/instances/copy-events.ts';
import { foldMoveOccurrences } from '#core/domain/instances/instance-events.ts';
import { parseQualifiedName, qualifiedName } from '#core/domain/instances/instance-name.ts';
import { hasSucceeded, instanceNamesOf } from '#core/domain/instances/instance-requests.ts';
import { MAINTENANCE_PHASES, parseStartNote } from '#core/domain/maintenance/maintenance.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import type { ActivityResult } from '#core/wire/activity.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { Operation } from '#core/wire/operation.ts';
import { listNamedInstances } from '../action.ts';
import { healedInstances } from '../healing.ts';
import { hasFailed, isFinal, maintenanceOf } from '../operation.ts';
import { ANONYMOUS, actorOf, actorOfOperation } from '../operator.ts';
import { entryIdOfChange } from '../state-changes.ts';
import { actionOfOperation } from './operation-actions.ts';

/** Both lists are sorted oldest first. `occurrences` include the evidence of edits. */
export type StoredRows = { occurrences: readonly Occurrence[]; changes: readonly RecordedChange[] };

export type ActivityRecord = {
  id: string;
  source: Occurrence | { kind: 'change'; change: RecordedChange };
  action: string;
  /** The API path of the subject, or an empty string. */
  path: string;
  project: string | null;
  /** Qualified names. A snapshot, backup or file belongs to its instance. */
  instances: string[];
  /** The qualified name that a renamed instance had before. */
  formerly?: string;
  members: string[];
  fromMs: number;
  atMs: number;
  result: ActivityResult;
  /** The server's ID of the client, which is the same in an operation and its events. */
  user: string | null;
  people: string[];
  /** Set for an event that only accompanies a move, a forced stop or a copy. */
  isSideEffect?: boolean;
};

export const EVACUATED = 'cluster-member-evacuated';
export const RESTORED = 'cluster-member-restored';
export const TOKEN_ENDED = 'token-ended';
export const OPERATION_CANCELED = 'operation-cancelled';
/** The action of the change that begins an evacuation or restore. */
export const MAINTENANCE_STARTED = 'maintenance-started';

const memberPath = (name: string): string => `/1.0/cluster/members/${encodeURIComponent(name)}`;

export const eventIn = ({ source }: ActivityRecord): LifecycleEvent | undefined =>
  source.kind === 'lifecycle' ? source.event : undefined;
export const operationIn = ({ source }: ActivityRecord): Operation | undefined =>
  source.kind === 'operation' ? source.operation : undefined;
export const changeIn = ({ source }: ActivityRecord): RecordedChange | undefined =>
  source.kind === 'change' ? source.change : undefined;

/** The sending end of a transfer to another member or server, which is a step of a copy as well as of a move. */
export const isTransfer = (record: ActivityRecord): boolean =>
  operationIn(record)?.class === 'websocket' && record.action.endsWith('-migrated');

const INSTANCE_PATH = /^\/1\.0\/(?:instances|containers)\/([^/]+)/;
/** Servers send the events of other objects in the default project, although they concern all. */
const IN_PROJECT =
  /^\/1\.0\/(?:instances|profiles|images|networks?|network-|replicators|placement-|storage-pools\/[^/]+\/)/;

const projectOf = (path: string, project: string | null | undefined): string | null =>
  project && project !== 'default' ? project : IN_PROJECT.test(path) ? 'default' : null;

const qualify = (project: string | null | undefined, segment: string): string =>
  qualifiedName({ project: project ?? 'default', name: decodePathSegment(segment) });

type Specific = Partial<ActivityRecord> & Pick<ActivityRecord, 'action'>;

function fromEvent(event: LifecycleEvent, member: string | null): Specific {
  const {
    action,
    source,
    project,
    requestor,
    previousName,
    movedTo = null,
    maintenanceOf: cause = null,
  } = event;
  // One member has the fingerprint as the user typed it, and the others have all of it.
  const path = source.replace(/^(\/1\.0\/certificates\/[0-9a-f]{12})[0-9a-f]+$/, '$1');
  const isRename = action === 'instance-renamed' && previousName !== undefined;
  const [, instance] = INSTANCE_PATH.exec(path) ?? [];
  return {
    action,
    path,
    project: projectOf(path, project),
    instances: instance === undefined ? [] : [qualify(project, instance)],
    ...(isRename && { formerly: qualifiedName({ project: project ?? 'default', name: previousName }) }),
    members: uniqueOf([member, movedTo, cause]),
    user: requestor?.username || null,
    people: event.edit?.authors ?? uniqueOf([actorOf(event)]),
  };
}

function resultOf(operation: Operation): ActivityResult {
  if (!isFinal(operation)) return 'unknown';
  return hasSucceeded(operation) ? 'done' : hasFailed(operation) ? 'failed' : 'canceled';
}

function fromOperation(operation: Operation, atMs: number): Specific {
  const { description, subjects, project, createdAtMs, requestor } = operation;
  const member = maintenanceOf(operation)?.member;
  // The subject of an evacuation is the instance that it moved last. Otherwise, a later subject is more specific.
  const path =
    member === undefined
      ? (subjects.filter((each) => INSTANCE_PATH.test(each)).toSorted((a, b) => b.length - a.length)[0] ??
        subjects.at(-1) ??
        '')
      : memberPath(member);
  const names = member === undefined ? instanceNamesOf(operation) : [];
  const action = operation.class === 'token' ? TOKEN_ENDED : (actionOfOperation(description) ?? description);
  const lacksInstance = action.startsWith('instance-') && path.startsWith('/1.0/projects/');
  return {
    action,
    path: lacksInstance ? '' : path.replace(/^\/1\.0\/containers\//, '/1.0/instances/'),
    project: member === undefined ? projectOf(lacksInstance ? '/1.0/instances' : path, project) : null,
    instances: uniqueOf(names.map((name) => qualify(project, name))),
    fromMs: Math.min(createdAtMs ?? atMs, atMs),
    result: resultOf(operation),
    user: requestor,
    // Whoever has issued a token need not be the one who ends it.
    people: operation.class === 'token' ? [] : uniqueOf([actorOfOperation(operation)]),
  };
}

function specificsOf(source: Occurrence): Specific {
  switch (source.kind) {
    case 'lifecycle':
      return fromEvent(source.event, source.member);
    case 'operation':
      return fromOperation(source.operation, source.atMs);
    case 'warning': {
      const { project, severity } = source.warning;
      const isFailure = source.phase === 'began' && severity === 'high';
      return {
        action: `warning-${source.phase}`,
        project: project || null,
        result: isFailure ? 'failed' : 'done',
      };
    }
    case 'action': {
      const { verb, by, startedAtMs: fromMs, state } = source.action;
      const action = verb === 'evacuate' ? EVACUATED : verb === 'restore' ? RESTORED : `rollcall-${verb}`;
      const path = source.member === null ? '' : memberPath(source.member);
      const instances = source.member === null ? listNamedInstances(source.action) : [];
      return { action, path, instances, fromMs, result: state, people: [by ?? ANONYMOUS.operator] };
    }
  }
}

function fromMaintenance(change: RecordedChange): Partial<ActivityRecord> {
  for (const [action, phases] of [
    [EVACUATED, MAINTENANCE_PHASES.evacuate],
    [RESTORED, MAINTENANCE_PHASES.restore],
  ] as const)
    for (const result of ['done', 'failed', 'unknown'] as const)
      if (phases[result] === change.after) return { action, result };
  return { action: MAINTENANCE_STARTED, people: uniqueOf([parseStartNote(change.note)]) };
}

function fromChange(change: RecordedChange, authors: readonly LifecycleEvent[]): Specific {
  const { kind, member, before, after } = change;
  const common = { action: kind, path: member === null ? '' : memberPath(member) };
  if (kind === 'maintenance') return { ...common, ...fromMaintenance(change) };
  if (kind === 'pool' || kind === 'network')
    return { ...common, result: after === 'unavailable' ? 'failed' : 'done' };
  if (kind === 'verdict') return { ...common, action: `verdict-${after}` };
  if (kind === 'healing') return { ...common, instances: healedInstances(change) };
  if (kind === 'leader') return { ...common, members: uniqueOf([member, before]) };
  if (kind !== 'instance-problem') return { ...common, people: uniqueOf(authors.map(actorOf)) };
  return { ...common, instances: [before ?? ''], project: parseQualifiedName(before ?? '').project };
}

const recordOf = (
  id: string,
  source: ActivityRecord['source'],
  { atMs, member }: { atMs: number; member: string | null },
  specifics: Specific,
): ActivityRecord => ({
  id,
  source,
  path: '',
  project: null,
  instances: [],
  members: member === null ? [] : [member],
  fromMs: atMs,
  atMs,
  result: 'done',
  user: null,
  people: [],
  ...specifics,
});

const eventsIn = (occurrences: readonly Occurrence[]): LifecycleEvent[] =>
  occurrences.flatMap((each) => (each.kind === 'lifecycle' ? each.event : []));

/** Gives each edit its differences. The comparisons that an event now stands for are Rollcall's evidence, and no records. */
function withEdits(occurrences: readonly Occurrence[]): Occurrence[] {
  const joined = joinEdits(eventsIn(occurrences));
  return occurrences.flatMap((each): Occurrence[] => {
    if (each.kind !== 'lifecycle') return [each];
    const event = joined.shown(each.event);
    return event === null ? [] : [{ ...each, event }];
  });
}

/** Oldest first. */
export function listRecords({ occurrences, changes }: StoredRows): ActivityRecord[] {
  const all = withEdits(occurrences);
  const folded = new Map(foldMoveOccurrences(all).map((each) => [each.id, each]));
  const ownEvents = new Set(withoutCopyFreezes(eventsIn([...folded.values()])));
  const ofMembers = eventsIn(all).filter(({ action }) => action.startsWith('cluster-'));
  const edits = changes.filter(({ kind }) => MEMBER_EDITS.includes(kind));
  return [
    ...all.map((stored) => {
      const source = folded.get(stored.id) ?? stored;
      const isSideEffect = source.kind === 'lifecycle' && !ownEvents.has(source.event);
      return recordOf(`e${source.id}`, source, source, { ...specificsOf(source), isSideEffect });
    }),
    ...changes.map((change) => {
      const authors = MEMBER_EDITS.includes(change.kind) ? eventsBehind(change, edits, ofMembers) : [];
      return recordOf(
        entryIdOfChange(change),
        { kind: 'change', change },
        change,
        fromChange(change, authors),
      );
    }),
  ].toSorted((a, b) => a.atMs - b.atMs);
}
