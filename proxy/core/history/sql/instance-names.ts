/** Finds the names that instances have had, at a cost that does not depend on how many there were. */

import { sql } from 'kysely';
import { instanceKind, memberOfLane } from '../facts.ts';
import { factsAt } from './facts.ts';
import type { Sql } from './tables.ts';

const MAX_PER_PROJECT = 5;
/** Sorts after every character of a name. */
const LAST = '\u{10FFFF}';

export async function instanceNames(db: Sql, cluster: string, prefix: string): Promise<string[]> {
  const lanes = await factsAt(db, cluster, ['lane'], Number.MAX_SAFE_INTEGER);
  const names: string[] = [];
  for (const member of lanes.flatMap(({ name }) => memberOfLane(name) ?? []))
    names.push(...(await namesOnMember(db, cluster, member, prefix)));
  return [...new Set(names)];
}

/**
 * The index is sorted by `project/name`, so the matches are in one range for each project. Each step of the walk
 * is one seek: to the start of that range, to the next name in it, or to the next project.
 */
async function namesOnMember(db: Sql, cluster: string, member: string, prefix: string): Promise<string[]> {
  const first = sql`select min(name) from entities where cluster = ${cluster} and kind = ${instanceKind(member)}`;
  // The name up to its slash. SQLite and PostgreSQL share no function that finds a character.
  const project = sql`rtrim(walked, replace(walked, '/', ''))`;
  const start = sql`(${project} || ${prefix})`;
  const isMatch = sql`(walked >= ${start} and walked < (${start} || ${LAST}))`;
  const continues = sql`${isMatch} and place < ${MAX_PER_PROJECT}`;
  // The concatenation keeps the database from seeking by this bound instead of the other.
  const isAfter = sql`name || '' > walked`;
  const { rows } = await sql<{ walked: string }>`
    with recursive walk (walked, place) as (
      select (${first}), 1
      union all
      select
        (${first} and ${isAfter} and name >= case
          when walked < ${start} then ${start}
          when ${continues} then walked
          else ${project} || ${LAST} end),
        case when ${continues} then place + 1 else 1 end
      from walk where walked is not null
    )
    select walked from walk where ${isMatch}`.execute(db);
  return rows.map(({ walked }) => walked);
}
