/** Finds the routine work, which lists fold into one row a day. A failure is never routine. */

import { bisect } from '#core/domain/time-index.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { distinctActivity } from '../distinct.ts';
import { SHORT_LIFE_MS } from '../short-lived.ts';
import type { Routine } from './entry.ts';
import type { JoinedAction } from './join.ts';
import { changeIn, eventIn, operationIn } from './records.ts';

export type AuthoredAction = JoinedAction & { people: string[] };

/** A job's problem ends with the next list of instances. */
const AFTER_DELETION_MS = MINUTE_MS;

/** A job is created and deleted within an hour, by one person. What somebody else does to it is not part of it. */
function findJobs(actions: readonly AuthoredAction[]): Map<AuthoredAction, Routine> {
  const jobs = new Map<AuthoredAction, Routine>();
  const ofInstances = actions.filter(({ main }) => main.instances.length === 1);
  for (const own of Map.groupBy(ofInstances, ({ main }) => main.instances[0]).values()) {
    let created: AuthoredAction | undefined;
    for (const action of own) {
      if (action.main.result !== 'done') continue;
      // The refresh of a copy has the operation of a creation, but not its event.
      if (action.main.action === 'instance-created' && eventIn(action.main)) created = action;
      // Another instance has taken the name.
      if (action.main.action === 'instance-renamed') created = undefined;
      if (action.main.action !== 'instance-deleted' || created === undefined) continue;
      const [{ main, people, fromMs }, { atMs }] = [created, action.main];
      created = undefined;
      const isOwn = (each: AuthoredAction): boolean =>
        people.length === 0 || each.people.every((name) => people.includes(name));
      if (atMs - main.atMs > SHORT_LIFE_MS || !isOwn(action)) continue;
      const indexAfter = (ms: number): number => bisect(own, (each) => each.main.atMs > ms);
      const life = own.slice(indexAfter(fromMs - 1), indexAfter(atMs + AFTER_DELETION_MS));
      for (const each of life)
        if (isOwn(each) && (each.main.atMs <= atMs || !eventIn(each.main)))
          jobs.set(each, { noun: 'short-lived instance', id: main.id });
    }
  }
  return jobs;
}

const AUTOMATIC_CHANGES: ReadonlySet<string> = new Set(['verdict', 'leader', 'roles']);
/** `distinctActivity` merges these with the member's return, which is then the repetition. */
const RESTARTS: ReadonlySet<string> = new Set(['reboot', 'daemon-restart']);

/** Returns what the server did by itself, or null. `distinctKinds` has the changes that repeat no other record. */
function findAutomatic(
  { main, records }: JoinedAction,
  distinctKinds: ReadonlyMap<number, string>,
): Routine['noun'] | null {
  const { source, action, path, project } = main;
  if (source.kind === 'change') {
    const { id, kind } = source.change;
    const isRepetition = distinctKinds.get(id) !== kind && !RESTARTS.has(kind) && records.length === 1;
    return AUTOMATIC_CHANGES.has(kind) || isRepetition ? 'status change' : null;
  }
  if (source.kind === 'warning')
    return source.phase === 'ended' || source.warning.severity === 'low' ? 'status change' : null;
  if (source.kind === 'action') return null;
  // Some servers name no requestor, but only a request has an operation with a subject.
  const isRequested = records.some((each) => (operationIn(each)?.subjects.length ?? 0) > 0);
  if (action === 'replicator-run' || /replicat/i.test(operationIn(main)?.description ?? ''))
    return 'background task';
  if (isRequested) return null;
  if (source.kind === 'operation')
    return path === '' && project === null && source.operation.class !== 'token' ? 'background task' : null;
  if (action.endsWith('-snapshot-created')) return 'scheduled snapshot';
  if (action.endsWith('-snapshot-deleted')) return 'expired snapshot';
  return /^image-|-backup-deleted$/.test(action) ? 'background task' : null;
}

/** `actions` are sorted oldest first. */
export function findRoutine(
  actions: readonly AuthoredAction[],
): (action: AuthoredAction) => Routine | undefined {
  const jobs = findJobs(actions);
  const all = actions.flatMap(({ records }) => records);
  const { changes } = distinctActivity(
    all.flatMap((each) => changeIn(each) ?? []).toSorted((a, b) => b.atMs - a.atMs || b.id - a.id),
    all.flatMap((each) => (each.action === 'instance-started' ? (eventIn(each) ?? []) : [])),
  );
  const distinctKinds = new Map(changes.map(({ id, kind }) => [id, kind]));
  return (action) => {
    if (action.main.result === 'failed') return undefined;
    const noun = action.people.length === 0 ? findAutomatic(action, distinctKinds) : null;
    return jobs.get(action) ?? (noun === null ? undefined : { noun, id: action.main.id });
  };
}
