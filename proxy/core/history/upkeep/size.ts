import { type StoreLocation, bytesOnDisk } from '../location/location.ts';
import { readHistory } from '../open.ts';
import { bytesOf } from '../sql/postgres/size.ts';
import { sizeOf } from '../sql/size.ts';
import { attempt } from '../sql/store-error.ts';
import type { StoreResult, StoreSize } from '../store.ts';

export const readSize = (location: StoreLocation): StoreResult<StoreSize> =>
  attempt(() =>
    readHistory(location, async (db) =>
      sizeOf(db, typeof location === 'string' ? bytesOnDisk(location) : await bytesOf(db)),
    ),
  );
