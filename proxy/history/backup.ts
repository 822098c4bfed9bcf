import { nameOfPlace, type Place } from './place.ts';
import { connectToRead } from './sql/connect.ts';
import { StoreError, attempt } from './sql/store-error.ts';
import type { Stored } from './store.ts';

/** Copies a consistent snapshot of the history to a new file. Safe to run while a proxy is recording. */
export const backUp = (place: Place, to: string): Stored<void> =>
  attempt(async () => {
    if (typeof place !== 'string')
      throw new StoreError(
        'failed',
        `to back up PostgreSQL, run: pg_dump --schema=rollcall --format=custom --file=FILE '${nameOfPlace(place)}'`,
      );
    const { database } = connectToRead(place);
    try {
      database.exec('BEGIN; SELECT 1 FROM recorded');
      await database.backup(to);
    } finally {
      database.close();
    }
  });
