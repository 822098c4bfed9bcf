/** Checks the history with SQLite's integrity check and with consistency rules between the tables. */
import { sql } from 'kysely';
import { readHistory } from './open.ts';
import type { Place } from './place.ts';
import { checkLists } from './sql/check-lists.ts';
import { checkSamples } from './sql/check-samples.ts';
import { attempt } from './sql/store-error.ts';
import type { Stored } from './store.ts';

const MOST = 100;

/** Returns one message per problem, or an empty array if the history is consistent. */
export const checkHistory = (place: Place): Stored<string[]> =>
  attempt(() =>
    readHistory(place, async (db) => {
      const file =
        typeof place === 'string'
          ? (await sql<{ integrity_check: string }>`PRAGMA integrity_check`.execute(db)).rows
          : [];
      const problems = file.flatMap(({ integrity_check: said }) =>
        said === 'ok' ? [] : [`integrity check: ${said}`],
      );
      // The other checks are meaningless on a corrupt file.
      if (problems.length > 0) return problems.slice(0, MOST);
      return [...(await checkLists(db)), ...(await checkSamples(db))].slice(0, MOST);
    }),
  );
