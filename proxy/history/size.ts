import { readHistory } from './open.ts';
import { type Place, bytesOnDisk } from './place.ts';
import { bytesOf } from './sql/postgres-size.ts';
import { sizeOf } from './sql/size.ts';
import { attempt } from './sql/store-error.ts';
import type { Stored, StoreSize } from './store.ts';

export const readSize = (place: Place): Stored<StoreSize> =>
  attempt(() =>
    readHistory(place, async (db) =>
      sizeOf(db, typeof place === 'string' ? bytesOnDisk(place) : await bytesOf(db)),
    ),
  );
