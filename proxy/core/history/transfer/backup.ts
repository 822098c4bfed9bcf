import { shellArg } from '../../domain/text/shell.ts';
import { formatLocation, type StoreLocation } from '../location/location.ts';
import { connectToRead } from '../sql/connect.ts';
import { StoreError, attempt } from '../sql/store-error.ts';
import type { StoreResult } from '../store.ts';

/** Copies a consistent snapshot of the history to a new file. Safe to run while a proxy is recording. */
export const backUp = (location: StoreLocation, to: string): StoreResult<void> =>
  attempt(async () => {
    if (typeof location !== 'string')
      throw new StoreError(
        'failed',
        `to back up PostgreSQL, run: pg_dump --schema=rollcall --format=custom --file=FILE ${shellArg(formatLocation(location), 'URL')}`,
      );
    const { database } = connectToRead(location);
    try {
      database.exec('BEGIN; SELECT 1 FROM recorded');
      await database.backup(to);
    } finally {
      database.close();
    }
  });
