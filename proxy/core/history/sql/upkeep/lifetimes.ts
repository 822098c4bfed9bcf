/** Groups the stored records of instances into lifetimes, because a name can be reused and an instance can move. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { MINUTE_MS } from '../../../domain/time.ts';
import { memberOfInstanceKind } from '../../facts.ts';
import { InstanceFact } from '../../stored/instance.ts';
import { parseJson } from '../../stored/read.ts';
import { slices } from '../slices.ts';
import type { Sql } from '../tables.ts';

/** Events can precede the first reading of an instance, or follow its last one, by this much. */
export const EVENT_MARGIN_MS = 5 * MINUTE_MS;

/** The records of one entity up to and including a deletion. Without one, `toMs` is Infinity. */
export type RecordRun = {
  entity: number;
  kind: string;
  fromMs: number;
  toMs: number;
  ids: number[];
  values: unknown[];
};

/** One instance from its creation to its deletion. `name` is `PROJECT/NAME`. */
export type Lifetime = { name: string; fromMs: number; toMs: number; runs: RecordRun[] };

export const Identity = z.pick(InstanceFact, { createdAtMs: true, formerly: true });

type FactRow = { id: number; entity: number; kind: string; from_ms: number; value: string | null };

/** Returns the lifetimes of each name, as far as the range shows them. */
export async function readLifetimes(
  db: Sql,
  cluster: string,
  names: readonly string[],
  { fromMs, toMs }: { fromMs: number; toMs: number },
): Promise<Map<string, Lifetime[]>> {
  const lifetimes = new Map<string, Lifetime[]>();
  for (const some of slices(names)) {
    const rows = await db
      .selectFrom('entities')
      .innerJoin('facts', 'facts.entity', 'entities.id')
      .select(['facts.id', 'entity', 'kind', 'name', 'from_ms', 'value'])
      .where('cluster', '=', cluster)
      .where('name', 'in', some)
      .where('from_ms', '<=', toMs)
      .where(
        'from_ms',
        '>=',
        sql<number>`coalesce((select max(holding.from_ms) from facts as holding
          where holding.entity = entities.id and holding.from_ms <= ${fromMs}), 0)`,
      )
      .orderBy('from_ms')
      .execute();
    for (const [name, own] of Map.groupBy(rows, (row) => row.name))
      lifetimes.set(name, lifetimesOf(name, runsOf(own)));
  }
  return lifetimes;
}

function runsOf(rows: readonly FactRow[]): RecordRun[] {
  const runs: RecordRun[] = [];
  const open = new Map<number, RecordRun>();
  for (const { id, entity, kind, from_ms: atMs, value } of rows) {
    const run = open.get(entity) ?? { entity, kind, fromMs: atMs, toMs: Infinity, ids: [], values: [] };
    run.ids.push(id);
    if (value === null) {
      run.toMs = atMs;
      open.delete(entity);
      continue;
    }
    run.values.push(parseJson(value));
    if (!open.has(entity)) runs.push(run);
    open.set(entity, run);
  }
  return runs;
}

const isListing = ({ kind }: RecordRun): boolean => memberOfInstanceKind(kind) !== null;

function lifetimesOf(name: string, runs: readonly RecordRun[]): Lifetime[] {
  const lifetimes: Lifetime[] = [];
  for (const run of runs.filter(isListing)) {
    // The creation time tells an old instance that was recorded only briefly, and one that returned to the list.
    const createdAtMs = Identity.safeParse(run.values[0]).data?.createdAtMs ?? run.fromMs;
    const fromMs = Math.min(run.fromMs, createdAtMs);
    const previous = lifetimes.at(-1);
    if (previous === undefined || fromMs > previous.toMs) {
      lifetimes.push({ name, fromMs, toMs: run.toMs, runs: [run] });
      continue;
    }
    previous.fromMs = Math.min(previous.fromMs, fromMs);
    previous.toMs = Math.max(previous.toMs, run.toMs);
    previous.runs.push(run);
  }
  for (const run of runs) if (!isListing(run)) lifetimeAt(lifetimes, run.fromMs)?.runs.push(run);
  return lifetimes;
}

/** Returns the lifetime to which something that happened at `atMs` belongs. */
export function lifetimeAt(lifetimes: readonly Lifetime[], atMs: number): Lifetime | undefined {
  const distance = ({ fromMs, toMs }: Lifetime): number => Math.max(0, fromMs - atMs, atMs - toMs);
  return lifetimes
    .filter((each) => distance(each) <= EVENT_MARGIN_MS)
    .toSorted((a, b) => distance(a) - distance(b))[0];
}
