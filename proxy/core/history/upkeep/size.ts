import { type StoreLocation, bytesOnDisk } from '../location/location.ts';
import { readHistory } from '../open.ts';
import { bytesOf, usedBytesOf } from '../sql/postgres/size.ts';
import { readShortLivedCutoff } from '../sql/short-lived-cutoff.ts';
import { sizeOf, usedFileBytes } from '../sql/size.ts';
import { attempt } from '../sql/store-error.ts';
import type { StoreResult, StoreSize } from '../store.ts';

/** The format that added the `records` table. */
const RECORDS_FORMAT = 4;

export const readSize = (location: StoreLocation): StoreResult<StoreSize> =>
  attempt(() =>
    readHistory(location, async (db, format) => {
      const isFile = typeof location === 'string';
      const size = await sizeOf(db, isFile ? bytesOnDisk(location) : await bytesOf(db));
      if (format >= RECORDS_FORMAT)
        for (const each of size.clusters)
          Object.assign(each, await readShortLivedCutoff(db, each.cluster, each.firstMs));
      return { ...size, usedBytes: await (isFile ? usedFileBytes(db) : usedBytesOf(db)) };
    }),
  );
