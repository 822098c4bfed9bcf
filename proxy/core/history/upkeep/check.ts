/** Checks the history with SQLite's integrity check, the stored schemas and consistency rules between tables. */

import { sql } from 'kysely';
import type { StoreLocation } from '../location/location.ts';
import { readHistory } from '../open.ts';
import { checkLists } from '../sql/check/check-lists.ts';
import { checkRows } from '../sql/check/check-rows.ts';
import { checkSamples } from '../sql/check/check-samples.ts';
import { attempt } from '../sql/store-error.ts';
import type { StoreResult } from '../store.ts';

const MAX_PROBLEMS = 100;

/** Returns one message per problem, or an empty array if the history is consistent. */
export const checkHistory = (location: StoreLocation): StoreResult<string[]> =>
  attempt(() =>
    readHistory(location, async (db, format) => {
      const file =
        typeof location === 'string'
          ? (await sql<{ integrity_check: string }>`PRAGMA integrity_check`.execute(db)).rows
          : [];
      const problems = file.flatMap(({ integrity_check: message }) =>
        message === 'ok' ? [] : [`integrity check: ${message}`],
      );
      // The other checks are meaningless on a corrupt file.
      if (problems.length > 0) return problems.slice(0, MAX_PROBLEMS);
      const rows = await checkRows({ db, format }, MAX_PROBLEMS);
      return [...rows, ...(await checkLists(db)), ...(await checkSamples(db))].slice(0, MAX_PROBLEMS);
    }),
  );
