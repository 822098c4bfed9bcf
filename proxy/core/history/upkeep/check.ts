/** Checks the history with SQLite's integrity check, the stored schemas and consistency rules between tables. */

import type { StoreLocation } from '../location/location.ts';
import { readHistory } from '../open.ts';
import { requireIntact } from '../sql/check/check-file.ts';
import { checkLists } from '../sql/check/check-lists.ts';
import { type OnProgress, checkRows } from '../sql/check/check-rows.ts';
import { checkSamples } from '../sql/check/check-samples.ts';
import { connectToRead } from '../sql/connect.ts';
import { attempt } from '../sql/store-error.ts';
import type { StoreResult } from '../store.ts';

const MAX_PROBLEMS = 100;

/** Returns one message per problem, or an empty array if the history is consistent. A damaged file is a failure. */
export const checkHistory = (location: StoreLocation, onProgress?: OnProgress): StoreResult<string[]> =>
  attempt(() => {
    if (typeof location === 'string') {
      onProgress?.('checking the file');
      requireIntactFile(location);
    }
    return readHistory(location, async (db, format) => {
      const rows = await checkRows({ db, format }, MAX_PROBLEMS, onProgress);
      onProgress?.('comparing the tables');
      return [...rows, ...(await checkLists(db)), ...(await checkSamples(db))].slice(0, MAX_PROBLEMS);
    });
  });

function requireIntactFile(file: string): void {
  using connection = connectToRead(file);
  requireIntact(connection.database);
}
