/**
 * Deletes the states and events of deleted, short-lived instances, such as CI containers. The instance counts of
 * members stay, and so does usage, which is small and shares its rows with other instances.
 */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { HOUR_MS } from '../../../domain/time.ts';
import { instanceKind, instanceName, memberOfInstanceKind } from '../../facts.ts';
import { StoredEvent } from '../../stored/event.ts';
import { parseJson } from '../../stored/read.ts';
import { InstanceStateFact } from '../../stored/transitions.ts';
import { advanceShortLivedCutoff } from '../short-lived-cutoff.ts';
import { slices } from '../slices.ts';
import type { Sql } from '../tables.ts';
import { readIncidentTest } from './incident-instances.ts';
import {
  EVENT_MARGIN_MS,
  Identity,
  type Lifetime,
  type RecordRun,
  lifetimeAt,
  readLifetimes,
} from './lifetimes.ts';

const MAX_LIFETIME_MS = 6 * HOUR_MS;
const BATCH = { instances: 300, events: 3000 };

type TimeRange = { fromMs: number; toMs: number };

/** Handles one batch of the instances that were deleted after `fromMs`, oldest first. Returns the time it reached. */
export async function dropShortLived(db: Sql, fromMs: number, latestMs: number): Promise<number> {
  const searchToMs = await endOfEventBatch(db, { fromMs, toMs: latestMs });
  const deletionsUntil = (toMs: number) =>
    instanceFacts(db, { fromMs, toMs }).select(['cluster', 'name', 'from_ms']).where('value', 'is', null);
  const first = await deletionsUntil(searchToMs).orderBy('from_ms').limit(BATCH.instances).execute();
  const toMs = first[BATCH.instances - 1]?.from_ms ?? searchToMs;
  // The limit can fall between deletions with the same time.
  const deletions = first.length < BATCH.instances ? first : await deletionsUntil(toMs).execute();
  for (const [cluster, own] of Map.groupBy(deletions, (row) => row.cluster))
    await dropFromCluster(db, cluster, [...new Set(own.map(({ name }) => name))], { fromMs, toMs });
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

async function dropFromCluster(db: Sql, cluster: string, names: string[], deleted: TimeRange): Promise<void> {
  const around = { fromMs: deleted.fromMs - MAX_LIFETIME_MS, toMs: deleted.toMs + MAX_LIFETIME_MS };
  const lifetimes = await readLifetimes(db, cluster, names, around);
  const short = [...lifetimes.values()]
    .flat()
    .filter(({ toMs }) => toMs > deleted.fromMs && toMs <= deleted.toMs)
    .filter(({ fromMs, toMs, runs }) => toMs - fromMs <= MAX_LIFETIME_MS && runs.every(isUneventful));
  if (short.length === 0) return;
  const range = {
    fromMs: Math.min(...short.map(({ fromMs }) => fromMs)) - EVENT_MARGIN_MS,
    toMs: Math.max(...short.map(({ toMs }) => toMs)) + EVENT_MARGIN_MS,
  };
  const renamed = await formerNames(db, cluster, range);
  const wasInIncident = await readIncidentTest(db, cluster, range);
  const dropped = short.filter((each) => !renamed.has(each.name) && !wasInIncident(each));
  if (dropped.length === 0) return;
  const events = await eventsOf(db, cluster, range, lifetimes, new Set(dropped));
  await db.transaction().execute(async (trx) => {
    await advanceShortLivedCutoff(trx, cluster, range.toMs);
    for (const ids of slices(events)) await trx.deleteFrom('occurrences').where('id', 'in', ids).execute();
    await deleteRuns(
      trx,
      dropped.flatMap(({ runs }) => runs),
    );
  });
}

/** False for a rename, a problem, an outage or an evacuation, and for records that this version cannot judge. */
function isUneventful({ kind, toMs, values }: RecordRun): boolean {
  if (toMs === Infinity) return false;
  if (kind === 'instance-state')
    return values.every((value) => {
      const { success, data } = InstanceStateFact.safeParse(value);
      return success && data.by === undefined && !('diagnosis' in data.state);
    });
  if (memberOfInstanceKind(kind) === null) return kind === 'addresses';
  return values.every((value) => {
    const { success, data } = Identity.safeParse(value);
    return success && data.formerly === undefined;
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

const EventSubjects = z.object({
  event: z.optional(z.pick(StoredEvent, { source: true, project: true })),
  operation: z.optional(z.object({ subjects: z.array(z.string()), project: z.optional(z.string()) })),
});

/** Returns the IDs of the lifecycle events and operations that concern no instances but `dropped`. */
async function eventsOf(
  db: Sql,
  cluster: string,
  { fromMs, toMs }: TimeRange,
  lifetimes: ReadonlyMap<string, Lifetime[]>,
  dropped: ReadonlySet<Lifetime>,
): Promise<number[]> {
  const rows = await db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'body'])
    .where('cluster', '=', cluster)
    .where('at_ms', '>=', fromMs)
    .where('at_ms', '<=', toMs)
    .execute();
  // The last row stays, because new IDs continue from it.
  const last = await db
    .selectFrom('occurrences')
    .select((eb) => eb.fn.max('id').as('id'))
    .executeTakeFirst();
  return rows.flatMap(({ id, at_ms, body }) => {
    const owners = instancesIn(body).map((name) => lifetimeAt(lifetimes.get(name) ?? [], at_ms));
    const isDropped = owners.length > 0 && owners.every((owner) => owner !== undefined && dropped.has(owner));
    return isDropped && id !== last?.id ? id : [];
  });
}

/** Returns none for an operation without a project, which could belong to a namesake in another project. */
function instancesIn(body: string): string[] {
  const { event, operation } = EventSubjects.safeParse(parseJson(body)).data ?? {};
  const project = event === undefined ? operation?.project : (event.project ?? 'default');
  if (project === undefined) return [];
  return (event === undefined ? (operation?.subjects ?? []) : [event.source])
    .flatMap((path) => /^\/1\.0\/(?:instances|containers)\/([^/?]+)/.exec(path)?.[1] ?? [])
    .map((name) => instanceName({ project, name }));
}

async function deleteRuns(db: Sql, runs: readonly RecordRun[]): Promise<void> {
  for (const ids of slices(runs.flatMap((run) => run.ids)))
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
