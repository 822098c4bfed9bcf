/** Chooses between an existing history file and a configured PostgreSQL database. */
import { existsSync } from 'node:fs';
import { readHistory } from './open.ts';
import { type Place, type PostgresPlace, historyFile, placeOf } from './place.ts';
import { inTime } from './recall.ts';
import { attempt } from './sql/store-error.ts';

/** `ignoredDatabase` is set if the file is used because the configured database has no history. */
export type PlaceInUse = { place: Place; passedOver: PostgresPlace | null };

/**
 * `DATABASE_URL` may be set for another program. An existing file therefore stays in use until its history
 * has been moved to the database. Otherwise the history would appear to be lost.
 */
export async function placeInUse(settings: Parameters<typeof placeOf>[0]): Promise<PlaceInUse> {
  const place = placeOf(settings);
  const file = historyFile(settings.dataDir);
  if (typeof place === 'string' || !existsSync(file)) return { place, passedOver: null };
  const found = await inTime(attempt(() => readHistory(place, async () => {})));
  const isEmpty = found?.ok === false && found.error.kind === 'not-found';
  return isEmpty ? { place: file, passedOver: place } : { place, passedOver: null };
}
