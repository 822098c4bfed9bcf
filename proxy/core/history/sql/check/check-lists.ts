import { sql } from 'kysely';
import type { Sql } from '../tables.ts';

/** Each query returns the rows that violate the rule, identified by the `what` column. */
const RULES: readonly { problem: string; rows: ReturnType<typeof sql<{ what: string }>> }[] = [
  {
    problem: 'entity has no facts',
    rows: sql`select kind || ' ' || name as what from entities where id not in (select entity from facts)`,
  },
  {
    problem: 'entity timestamps do not match its facts',
    rows: sql`
      select kind || ' ' || name as what from entities
      join (select entity, min(from_ms) as first, max(from_ms) as last from facts group by entity) as own
        on own.entity = entities.id
      where first_ms > own.first or last_ms <> own.last`,
  },
  {
    problem: 'entity deletion time does not match its last fact',
    rows: sql`
      select kind || ' ' || name as what from entities
      join facts on facts.entity = entities.id and facts.from_ms = entities.last_ms
      where (value is null and (gone_ms is null or gone_ms <> last_ms))
        or (value is not null and gone_ms is not null)`,
  },
  {
    problem: 'change was detected before its earliest possible time',
    rows: sql`select cast(id as text) as what from changes where since_ms > at_ms`,
  },
  {
    problem: 'rows refer to an unknown cluster',
    rows: sql`
      select distinct cluster as what from (
        select cluster from entities union select cluster from changes union select cluster from occurrences
        union select cluster from series union select cluster from writers
      ) as all_of_them
      where cluster not in (select cluster from recorded)`,
  },
  {
    problem: 'note has missing revisions',
    rows: sql`
      select cast(notes.id as text) as what from notes
      left join (select note, count(*) as number, max(revision) as last from note_revisions group by note) as said
        on said.note = notes.id
      where said.note is null or said.number <> said.last`,
  },
  {
    problem: 'revision refers to an unknown note',
    rows: sql`select cast(note as text) as what from note_revisions where note not in (select id from notes)`,
  },
];

export async function checkLists(db: Sql): Promise<string[]> {
  const problems: string[] = [];
  for (const { problem, rows } of RULES) {
    const result = await rows.execute(db);
    problems.push(...result.rows.map(({ what }) => `${problem}: ${what}`));
  }
  return problems;
}
