/**
 * Reads and writes history records. Reading the state at any time costs one index seek per entity that
 * existed then.
 */

import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { DAY_MS } from '#core/domain/time.ts';
import type { Fact, Json } from '../store.ts';
import type { UnparsedFact } from '../unparsed-facts.ts';
import { slices } from './slices.ts';
import type { Sql } from './tables.ts';

type Entity = { kind: string; name: string; facts: Map<number, Fact> };

/** If two records of the same entity have the same start time, the later one in the list is stored. */
export async function writeFacts(db: Sql, cluster: string, facts: readonly Fact[]): Promise<void> {
  for (const entities of slices(byEntity(facts))) {
    const ids = await upsertEntities(db, cluster, entities);
    const rows = entities.flatMap((entity) => {
      const id = ids.get(keyOf(entity));
      if (id === undefined) throw new Error(`no row for ${entity.kind} ${entity.name}`);
      return [...entity.facts.values()].map(({ fromMs, value }) => ({
        entity: id,
        from_ms: fromMs,
        value: toText(value),
      }));
    });
    for (const values of slices(rows))
      await db
        .insertInto('facts')
        .values(values)
        .onConflict((on) =>
          on.columns(['entity', 'from_ms']).doUpdateSet((eb) => ({ value: eb.ref('excluded.value') })),
        )
        .execute();
  }
}

const keyOf = ({ kind, name }: { kind: string; name: string }): string => `${kind}\n${name}`;

function byEntity(facts: readonly Fact[]): Entity[] {
  const entities = new Map<string, Entity>();
  for (const fact of facts) {
    const key = keyOf(fact);
    const entity = entities.get(key) ?? { kind: fact.kind, name: fact.name, facts: new Map<number, Fact>() };
    entity.facts.set(fact.fromMs, fact);
    entities.set(key, entity);
  }
  return [...entities.values()];
}

/** Returns the entity IDs, keyed by `keyOf`. */
async function upsertEntities(
  db: Sql,
  cluster: string,
  entities: readonly Entity[],
): Promise<Map<string, number>> {
  const rows = entities.map(({ kind, name, facts }) => {
    const ordered = [...facts.values()].toSorted((a, b) => a.fromMs - b.fromMs);
    const last = ordered.at(-1);
    return {
      cluster,
      kind,
      name,
      first_ms: ordered[0]?.fromMs ?? 0,
      last_ms: last?.fromMs ?? 0,
      gone_ms: last?.value === null ? last.fromMs : null,
    };
  });
  const ids = await db
    .insertInto('entities')
    .values(rows)
    .onConflict((on) =>
      on.columns(['cluster', 'kind', 'name']).doUpdateSet({
        first_ms: sql`case when excluded.first_ms < entities.first_ms then excluded.first_ms else entities.first_ms end`,
        gone_ms: sql`case when excluded.last_ms >= entities.last_ms then excluded.gone_ms else entities.gone_ms end`,
        last_ms: sql`case when excluded.last_ms >= entities.last_ms then excluded.last_ms else entities.last_ms end`,
      }),
    )
    .returning(['id', 'kind', 'name'])
    .execute();
  return new Map(ids.map((row) => [keyOf(row), row.id]));
}

export async function factsAt(
  db: Sql,
  cluster: string,
  kinds: readonly string[],
  atMs: number,
  names?: readonly string[],
): Promise<UnparsedFact[]> {
  if (kinds.length === 0) return [];
  const rows = await db
    .selectFrom('entities')
    .innerJoin('facts', 'facts.entity', 'entities.id')
    .select(['kind', 'name', 'from_ms as fromMs', 'value'])
    .where(existedDuring({ cluster, kinds, names }, atMs, atMs))
    .where(isLastBy(atMs))
    .where('value', 'is not', null)
    .execute();
  return rows.toSorted(byKindNameTime);
}

type EntityFilter = { cluster: string; kinds: readonly string[]; names: readonly string[] | undefined };

const LONG_LIVED_MS = DAY_MS;
/** 1 for an entity that was deleted after a long life. This must equal the expression in `entities_by_deletion`. */
const WAS_LONG_LIVED = sql`case when gone_ms - first_ms > ${sql.lit(LONG_LIVED_MS)} then 1 else 0 end`;

/**
 * Selects the entities that were created by `toMs`, and not deleted by `fromMs`. Each part of the union is one range of
 * an index, so short-lived entities cost nothing unless they were deleted during the period or soon after it.
 */
function existedDuring(
  { cluster, kinds, names }: EntityFilter,
  fromMs: number,
  toMs: number,
): RawBuilder<SqlBool> {
  const created = sql`cluster = ${cluster} and kind in (${sql.join(kinds)}) and first_ms <= ${toMs}`;
  if (names !== undefined)
    return sql`${created} and name in (${sql.join(names)}) and (gone_ms is null or gone_ms > ${fromMs})`;
  const ids = sql`select id from entities where ${created}`;
  return sql`entities.id in (
    ${ids} and ${WAS_LONG_LIVED} = 0 and gone_ms is null
    union all ${ids} and ${WAS_LONG_LIVED} = 0 and gone_ms > ${fromMs} and gone_ms <= ${toMs + LONG_LIVED_MS}
    union all ${ids} and ${WAS_LONG_LIVED} = 1 and gone_ms > ${fromMs})`;
}

const isLastBy = (atMs: number): RawBuilder<SqlBool> =>
  sql`facts.from_ms = (select max(earlier.from_ms) from facts as earlier
    where earlier.entity = entities.id and earlier.from_ms <= ${atMs})`;

export async function factsOver(
  db: Sql,
  cluster: string,
  kinds: readonly string[],
  fromMs: number,
  toMs: number,
  name?: string | readonly string[],
): Promise<UnparsedFact[]> {
  if (kinds.length === 0) return [];
  const parts: UnparsedFact[][] = [];
  for (const names of name === undefined ? [undefined] : slices([...new Set([name].flat())]))
    parts.push(
      await factsAt(db, cluster, kinds, fromMs, names),
      await factsAfter(db, cluster, kinds, fromMs, toMs, names),
    );
  return parts.flat().toSorted(byKindNameTime);
}

/** Returns the records that start after `fromMs` and before `toMs`, in any order. */
export function factsAfter(
  db: Sql,
  cluster: string,
  kinds: readonly string[],
  fromMs: number,
  toMs: number,
  names?: readonly string[],
): Promise<UnparsedFact[]> {
  return db
    .selectFrom('entities')
    .innerJoin('facts', 'facts.entity', 'entities.id')
    .select(['kind', 'name', 'from_ms as fromMs', 'value'])
    .where(existedDuring({ cluster, kinds, names }, fromMs, toMs))
    .where('last_ms', '>', fromMs)
    .where('from_ms', '>', fromMs)
    .where('from_ms', '<', toMs)
    .execute();
}

const toText = (value: Json): string | null => (value === null ? null : JSON.stringify(value));

/** Sorts by UTF-16 code units, because databases differ in their collation. */
function byKindNameTime(a: UnparsedFact, b: UnparsedFact): number {
  if (a.kind !== b.kind) return a.kind < b.kind ? -1 : 1;
  if (a.name !== b.name) return a.name < b.name ? -1 : 1;
  return a.fromMs - b.fromMs;
}
