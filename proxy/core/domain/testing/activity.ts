/** Test factories for stored events and operations. Times are seconds after `NOW_MS`. */

import type { ActivityRow } from '#core/wire/activity.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { Operation } from '#core/wire/operation.ts';
import { buildEntries } from '../activity/entries/build.ts';
import type { Entry } from '../activity/entries/entry.ts';
import { describeRow } from '../activity/entries/rows.ts';
import { NOW_MS, operation } from './snapshots.ts';

let lastId = 0;
export const atSecond = (seconds: number): number => NOW_MS + Math.round(seconds * 1000);

/** A plain name is that of an instance. */
const pathOf = (subject: string): string =>
  subject.startsWith('/') ? `/1.0${subject}` : `/1.0/instances/${subject}`;

export function sent(
  seconds: number,
  action: string,
  subject: string,
  by: string | null = null,
  more: Partial<LifecycleEvent> = {},
): Occurrence {
  const [atMs, source] = [atSecond(seconds), pathOf(subject)];
  const event = {
    atMs,
    action,
    source,
    subject: source.split('/').at(-1) ?? '',
    project: 'default',
    location: 'node-1',
    requestor: by === null ? null : { username: by, protocol: 'tls', address: '' },
    ...more,
  };
  return { id: (lastId += 1), atMs, member: event.location, kind: 'lifecycle', event };
}

/** With `err`, the operation has failed. */
export function ran(
  [from, to]: [number, number],
  description: string,
  subject: string | null,
  by: string | null = null,
  more: Partial<Operation> = {},
): Occurrence {
  const [id, atMs] = [(lastId += 1), atSecond(to)];
  const own = operation(`op-${id}`, {
    description,
    ...(more.err ? { status: 'Failure', status_code: 400 } : { status: 'Success', status_code: 200 }),
    createdAtMs: atSecond(from),
    updatedAtMs: atMs,
    subjects: subject === null ? [] : [pathOf(subject)],
    requestor: by,
    ...more,
  });
  return { id, atMs, member: own.location, kind: 'operation', operation: own };
}

/** A CI job, as LXD 6 reports it. */
export const ciJob = (seconds: number, name: string, by = 'ci'): Occurrence[] => [
  sent(seconds + 1, 'instance-created', name, by),
  sent(seconds + 2, 'instance-started', name, by),
  ran([seconds, seconds + 2], 'Creating instance', name, by),
  sent(seconds + 20, 'instance-exec', name, by),
  ran([seconds + 20, seconds + 80], 'Executing command', name, by),
  sent(seconds + 91, 'instance-stopped', name, by),
  ran([seconds + 90, seconds + 91], 'Stopping instance', name, by),
  sent(seconds + 93, 'instance-deleted', name, by),
  ran([seconds + 92, seconds + 93], 'Deleting instance', name, by),
];

export const storedEvents = (events: readonly LifecycleEvent[]): Occurrence[] =>
  events.map((event) => ({
    id: (lastId += 1),
    atMs: event.atMs,
    member: event.location,
    kind: 'lifecycle',
    event,
  }));

export const entriesOf = (
  occurrences: readonly Occurrence[],
  changes: readonly RecordedChange[] = [],
): Entry[] =>
  buildEntries({
    occurrences: occurrences.toSorted((a, b) => a.atMs - b.atMs),
    changes: changes.toSorted((a, b) => a.atMs - b.atMs),
  })
    .map(({ entry }) => entry)
    .toSorted((a, b) => a.atMs - b.atMs);

/** Returns what the API lists with `unfold=groups`, without the routine work. */
export const unfoldedRowsOf = (...rows: Parameters<typeof entriesOf>): ActivityRow[] =>
  entriesOf(...rows)
    .filter(({ kind }) => kind !== 'routine')
    .map((entry) => describeRow([entry], { cluster: 'prod', linkAtMs: null }));
