/** Finds the work that lists fold into one row a day: short-lived instances, and what servers do by themselves. */

import { bisect } from '#core/domain/time-index.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Change } from '#core/wire/change.ts';
import { findRepetitions } from '../distinct.ts';
import { SHORT_LIFE_MS } from '../limits.ts';
import type { Routine } from './entry.ts';
import type { JoinedAction } from './joined-action.ts';
import { changeIn, eventIn, operationIn } from './records.ts';

export type AuthoredAction = JoinedAction & { people: string[] };

/** A job's problem ends with the next list of instances. */
const AFTER_DELETION_MS = MINUTE_MS;

type Birth = { id: string; fromMs: number; atMs: number; people: string[] };

/** An instance can be created while Rollcall is stopped. */
function inferBirth({ main, people }: AuthoredAction): Birth | null {
  const atMs = eventIn(main)?.createdAtMs;
  return atMs === undefined ? null : { id: main.id, fromMs: atMs, atMs, people };
}

/** A job is created and deleted within an hour, by one person. What somebody else does to it is not part of it. */
function findJobs(actions: readonly AuthoredAction[]): Map<AuthoredAction, Routine> {
  const jobs = new Map<AuthoredAction, Routine>();
  const ofInstances = actions.filter(({ main }) => main.instances.length === 1);
  for (const own of Map.groupBy(ofInstances, ({ main }) => main.instances[0]).values()) {
    const indexAfter = (ms: number): number => bisect(own, (each) => each.main.atMs > ms);
    let birth: Birth | 'missed' | 'renamed' = 'missed';
    for (const action of own) {
      const { main, people, fromMs } = action;
      if (main.result !== 'done') continue;
      // The refresh of a copy has the operation of a creation, but not its event.
      if (main.action === 'instance-created' && eventIn(main))
        birth = { id: main.id, fromMs, atMs: main.atMs, people };
      // Another instance has taken the name.
      if (main.action === 'instance-renamed') birth = 'renamed';
      if (main.action !== 'instance-deleted') continue;
      const found = birth === 'missed' ? inferBirth(action) : birth === 'renamed' ? null : birth;
      birth = 'missed';
      if (found === null || main.atMs - found.atMs > SHORT_LIFE_MS) continue;
      const isOwn = (each: AuthoredAction): boolean =>
        found.people.length === 0 || each.people.every((name) => found.people.includes(name));
      if (!isOwn(action)) continue;
      for (const each of own.slice(indexAfter(found.fromMs - 1), indexAfter(main.atMs + AFTER_DELETION_MS)))
        if (isOwn(each) && (each.main.atMs <= main.atMs || !eventIn(each.main)))
          jobs.set(each, { noun: 'short-lived instance', id: found.id });
    }
  }
  return jobs;
}

const AUTOMATIC_CHANGES: ReadonlySet<string> = new Set(['verdict', 'leader', 'roles']);

/** Returns what the server did by itself, or null. */
function findAutomatic(
  { main, records }: JoinedAction,
  repetitions: ReadonlySet<Change>,
): Routine['noun'] | null {
  const { source, action, path, project } = main;
  if (source.kind === 'change') {
    const isRepetition = repetitions.has(source.change) && records.length === 1;
    return AUTOMATIC_CHANGES.has(source.change.kind) || isRepetition ? 'status change' : null;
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
  const starts = Map.groupBy(
    all.filter((each) => each.action === 'instance-started' && eventIn(each)),
    ({ instances }) => instances[0],
  );
  const repetitions = findRepetitions(
    all.flatMap((each) => changeIn(each) ?? []).toSorted((a, b) => a.atMs - b.atMs || a.id - b.id),
    (name) => starts.get(name)?.map(({ atMs }) => atMs) ?? [],
  );
  return (action) => {
    if (action.main.result === 'failed') return undefined;
    const noun = action.people.length === 0 ? findAutomatic(action, repetitions) : null;
    return jobs.get(action) ?? (noun === null ? undefined : { noun, id: action.main.id });
  };
}
