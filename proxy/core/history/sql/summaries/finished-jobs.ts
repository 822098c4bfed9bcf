/**
 * The last hours have no summary yet, and open pages read them every few seconds. On a busy cluster, nearly all of their
 * rows are those of jobs that have ended, so the entries of these are kept in memory.
 */

import type { BuiltEntry } from '#core/domain/activity/entries/build.ts';
import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { OccurrenceRow } from '../lists.ts';

/** `rows` has the time of each row by its ID. */
export type FinishedJob = { entries: Entry[]; rows: Map<number, number> };

/** Nearer to either end of what was read, a job can have rows that are not among them, or have not arrived yet. */
const MARGIN_MS = 5 * MINUTE_MS;

/** A job counts only while all of its rows are stored as they were, so no write or deletion has to discard it. */
export function separateJobs(
  known: readonly FinishedJob[],
  rows: readonly OccurrenceRow[],
): { jobs: FinishedJob[]; rest: OccurrenceRow[] } {
  const times = new Map(rows.map((row) => [row.id, row.at_ms]));
  const jobs = known.filter((job) => job.rows.entries().every(([id, atMs]) => times.get(id) === atMs));
  for (const job of jobs) for (const id of job.rows.keys()) times.delete(id);
  return { jobs, rest: rows.filter(({ id }) => times.has(id)) };
}

/** Returns the instances that did nothing but routine work. `built` are the entries of `occurrences`. */
export function findFinishedJobs(
  built: readonly BuiltEntry[],
  occurrences: readonly Occurrence[],
): FinishedJob[] {
  const byRecordId = new Map(occurrences.map((each) => [`e${each.id}`, each]));
  const [fromMs, toMs] = [
    (occurrences[0]?.atMs ?? 0) + MARGIN_MS,
    (occurrences.at(-1)?.atMs ?? 0) - MARGIN_MS,
  ];
  // The evidence of an edit is in no entry, and would become one without the edit's event.
  const eventsByInstance = Map.groupBy(occurrences, (each) => {
    const instance = each.kind === 'lifecycle' ? instanceOf(each.event) : null;
    return instance && qualifiedName(instance);
  });
  const mentions = built.flatMap((each) => each.entry.instances.map((name) => ({ name, ...each })));
  return [...Map.groupBy(mentions, ({ name }) => name)].flatMap(([name, own]) => {
    const isFinished = own.every(
      ({ entry, recordIds }) =>
        entry.routine?.noun === 'short-lived instance' &&
        fromMs < entry.atMs &&
        entry.atMs < toMs &&
        recordIds.every((id) => byRecordId.has(id)),
    );
    if (!isFinished || own[0]?.entry.action !== 'instance-created') return [];
    const records = own.flatMap(({ recordIds }) => recordIds.flatMap((id) => byRecordId.get(id) ?? []));
    const rows = [...records, ...(eventsByInstance.get(name) ?? [])];
    return { entries: own.map(({ entry }) => entry), rows: new Map(rows.map(({ id, atMs }) => [id, atMs])) };
  });
}
