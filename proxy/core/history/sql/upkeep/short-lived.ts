/**
 * Deletes the states, notices and events of deleted, short-lived instances, such as CI containers. The instance counts
 * of members stay, and so does usage, which is small and shares its rows with other instances.
 */

import { sql } from 'kysely';
import { HOUR_MS } from '#core/domain/time.ts';
import { instanceKind, instanceName, memberOfInstanceKind } from '#core/history/facts.ts';
import { InstanceProblemFact } from '#core/history/stored/instance-problem.ts';
import { ProblemFact } from '#core/history/stored/problem.ts';
import { parseJson } from '#core/history/stored/read.ts';
import { InstanceStateFact } from '#core/history/stored/transitions.ts';
import { advanceShortLivedCutoff, readShortLivedCutoff } from '../short-lived-cutoff.ts';
import { slices } from '../slices.ts';
import { discardSummaries } from '../summaries/stored-summaries.ts';
import type { Sql } from '../tables.ts';
import { readIncidentTest } from './incident-instances.ts';
import { type InstanceEvent, readInstanceEvents } from './instance-events.ts';
import {
  EVENT_MARGIN_MS,
  Identity,
  type Lifetime,
  type RecordRun,
  type TimeRange,
  instanceOfProblem,
  isFault,
  lifetimeAt,
  readLifetimes,
} from './lifetimes.ts';

const MAX_LIFETIME_MS = 6 * HOUR_MS;
const BATCH = { instances: 300, events: 3000 };

/** Handles one batch of the instances that were deleted after `fromMs`, oldest first. Returns the time it reached. */
export async function dropShortLived(db: Sql, fromMs: number, latestMs: number): Promise<number> {
  const searchToMs = await endOfEventBatch(db, { fromMs, toMs: latestMs });
  const deletionsUntil = (toMs: number) =>
    instanceFacts(db, { fromMs, toMs }).select(['cluster', 'name', 'from_ms']).where('value', 'is', null);
  const first = await deletionsUntil(searchToMs).orderBy('from_ms').limit(BATCH.instances).execute();
  const toMs = first[BATCH.instances - 1]?.from_ms ?? searchToMs;
  // The limit can fall between deletions with the same time.
  const deletions = first.length < BATCH.instances ? first : await deletionsUntil(toMs).execute();
  const byCluster = Map.groupBy(deletions, (row) => row.cluster);
  for (const { cluster } of await db.selectFrom('recorded').select('cluster').execute()) {
    const names = new Set(byCluster.get(cluster)?.map(({ name }) => name));
    await dropFromCluster(db, cluster, [...names], { fromMs, toMs });
  }
  return toMs;
}

/** Facts have no index by time, so the events serve to find a range with a bounded amount of work. */
async function endOfEventBatch(db: Sql, { fromMs, toMs }: TimeRange): Promise<number> {
  let endMs = toMs;
  for (const { cluster } of await db.selectFrom('recorded').select('cluster').execute()) {
    const last = await db
      .selectFrom('occurrences')
      .select('at_ms')
      .where('cluster', '=', cluster)
      .where('at_ms', '>', fromMs)
      .orderBy('at_ms')
      .limit(1)
      .offset(BATCH.events)
      .executeTakeFirst();
    if (last !== undefined) endMs = Math.min(endMs, last.at_ms);
  }
  return endMs;
}

/** A cross join makes SQLite begin with the entities instead of reading every fact. */
const instanceFacts = (db: Sql, { fromMs, toMs }: TimeRange) =>
  db
    .selectFrom('entities')
    .crossJoin('facts')
    .whereRef('facts.entity', '=', 'entities.id')
    .where('first_ms', '<=', toMs)
    .where('last_ms', '>', fromMs)
    .where('kind', 'like', instanceKind('%'))
    .where('from_ms', '>', fromMs)
    .where('from_ms', '<=', toMs);

async function dropFromCluster(db: Sql, cluster: string, names: string[], batch: TimeRange): Promise<void> {
  const around = { fromMs: batch.fromMs - MAX_LIFETIME_MS, toMs: batch.toMs + MAX_LIFETIME_MS };
  const lifetimes = await readLifetimes(db, cluster, names, around);
  const jobs = await selectJobs(db, cluster, [...lifetimes.values()].flat(), batch);
  // Where instances have been deleted before, an operation can have outlasted its instance.
  const { shortLivedFromMs } = await readShortLivedCutoff(db, cluster, batch.fromMs);
  const thinned =
    shortLivedFromMs === undefined ? [] : [{ ...batch, toMs: Math.min(batch.toMs, shortLivedFromMs) }];
  if (jobs.length === 0 && thinned.length === 0) return;

  const events = await readInstanceEvents(db, cluster, spanOf([...jobs.map(withMargin), ...thinned]));
  const others = new Set(
    events.flatMap(({ subjects }) => subjects.flat()).filter((name) => !lifetimes.has(name)),
  );
  for (const [name, own] of await readLifetimes(db, cluster, [...others], around)) lifetimes.set(name, own);
  const dropped = new Set(jobs);
  const isDropped = ({ atMs, subjects, isSuccessWithoutProject }: InstanceEvent): boolean =>
    subjects.every((possible) => {
      const owners = possible.flatMap((name) => lifetimeAt(lifetimes.get(name) ?? [], atMs) ?? []);
      if (owners.length > 0) return owners.every((owner) => dropped.has(owner));
      return isSuccessWithoutProject && thinned.some(({ fromMs, toMs }) => atMs > fromMs && atMs <= toMs);
    });

  await db.transaction().execute(async (trx) => {
    for (const [table, rows] of Map.groupBy(events.filter(isDropped), (event) => event.table))
      for (const ids of slices(rows.map(({ id }) => id)))
        await trx.deleteFrom(table).where('id', 'in', ids).execute();
    if (jobs.length === 0) return;
    await advanceShortLivedCutoff(trx, cluster, withMargin(spanOf(jobs)).toMs);
    await discardSummaries(trx, cluster, withMargin(spanOf(jobs)));
    // A fault stays, so that the past verdict still agrees with what was shown.
    await deleteRuns(trx, new Set(jobs.flatMap(({ runs }) => runs).filter((run) => !isFault(run))));
  });
}

const spanOf = (ranges: readonly TimeRange[]): TimeRange => ({
  fromMs: Math.min(...ranges.map(({ fromMs }) => fromMs)),
  toMs: Math.max(...ranges.map(({ toMs }) => toMs)),
});

const withMargin = ({ fromMs, toMs }: TimeRange): TimeRange => ({
  fromMs: fromMs - EVENT_MARGIN_MS,
  toMs: toMs + EVENT_MARGIN_MS,
});

/** Returns the lifetimes that ended within the batch, and that no review needs. */
async function selectJobs(
  db: Sql,
  cluster: string,
  lifetimes: readonly Lifetime[],
  batch: TimeRange,
): Promise<Lifetime[]> {
  const short = lifetimes
    .filter(({ toMs }) => toMs > batch.fromMs && toMs <= batch.toMs)
    .filter(({ fromMs, toMs }) => toMs - fromMs <= MAX_LIFETIME_MS)
    .filter(({ name, runs }) => runs.every((run) => isRoutine(run, name)));
  if (short.length === 0) return [];
  const range = withMargin(spanOf(short));
  const renamed = await formerNames(db, cluster, range);
  const wasInIncident = await readIncidentTest(db, cluster, range);
  return short.filter((each) => !renamed.has(each.name) && !wasInIncident(each));
}

/** False for a rename, an outage or an evacuation, and for records that this version cannot judge. */
function isRoutine({ kind, toMs, values }: RecordRun, instance: string): boolean {
  if (toMs === Infinity) return false;
  return values.every((value) => {
    switch (kind) {
      case 'addresses':
        return true;
      case 'instance-state': {
        const { success, data } = InstanceStateFact.safeParse(value);
        return success && data.by === undefined && !('diagnosis' in data.state && data.state.diagnosis.cause);
      }
      case 'instance-problem': {
        const { success, data } = InstanceProblemFact.safeParse(value);
        return success && data.cause === undefined;
      }
      case 'problem':
        return ProblemFact.safeParse(value).success && instanceOfProblem(value) === instance;
      default: {
        const { success, data } = Identity.safeParse(value);
        return memberOfInstanceKind(kind) !== null && success && data.formerly === undefined;
      }
    }
  });
}

/** A rename ends the records of the old name just as a deletion does. */
async function formerNames(db: Sql, cluster: string, range: TimeRange): Promise<Set<string>> {
  const rows = await instanceFacts(db, range)
    .select('value')
    .where('cluster', '=', cluster)
    .where('value', 'like', '%"formerly"%')
    .execute();
  const refs = rows.flatMap(({ value }) => Identity.safeParse(parseJson(value ?? '')).data?.formerly ?? []);
  return new Set(refs.map(instanceName));
}

async function deleteRuns(db: Sql, dropped: ReadonlySet<RecordRun>): Promise<void> {
  const runs = [...dropped];
  // A run that stays must still end where it did, so the first record of its replacement becomes a deletion.
  const endings = new Set(
    runs.flatMap(({ ids, replaces }) =>
      replaces === undefined || dropped.has(replaces) ? [] : ids.slice(0, 1),
    ),
  );
  for (const ids of slices([...endings]))
    await db.updateTable('facts').set({ value: null }).where('id', 'in', ids).execute();
  for (const ids of slices(runs.flatMap((run) => run.ids).filter((id) => !endings.has(id))))
    await db.deleteFrom('facts').where('id', 'in', ids).execute();
  const endMs = Math.max(...runs.map(({ toMs }) => toMs));
  const lastMs = sql<number>`(select max(from_ms) from facts where facts.entity = entities.id)`;
  // The condition on `gone_ms` skips an entity whose name has been reused, even by a concurrent write.
  for (const ids of slices(runs.map(({ entity }) => entity))) {
    await db
      .deleteFrom('entities')
      .where('id', 'in', ids)
      .where('gone_ms', '<=', endMs)
      .where(lastMs, 'is', null)
      .execute();
    await db
      .updateTable('entities')
      .set({ last_ms: lastMs, gone_ms: lastMs })
      .where('id', 'in', ids)
      .where('gone_ms', '<=', endMs)
      .execute();
  }
}
