/** Chooses between an existing history file and a configured PostgreSQL database. */
import { existsSync } from 'node:fs';
import { readHistory } from './open.ts';
import { type StoreLocation, type PostgresLocation, historyFile, configuredLocation } from './location.ts';
import { withReadTimeout } from './saved-state.ts';
import { attempt } from './sql/store-error.ts';

/**
 * The history location in use. `ignoredDatabase` is set if a database is configured but has no history, so
 * the file is used instead.
 */
export type ActiveLocation = { place: StoreLocation; ignoredDatabase: PostgresLocation | null };

/**
 * `DATABASE_URL` may be set for another program. An existing file therefore stays in use until its history
 * has been moved to the database. Otherwise the history would appear to be lost.
 */
export async function resolveActiveLocation(
  config: Parameters<typeof configuredLocation>[0],
): Promise<ActiveLocation> {
  const place = configuredLocation(config);
  const file = historyFile(config.dataDir);
  if (typeof place === 'string' || !existsSync(file)) return { place, ignoredDatabase: null };
  const result = await withReadTimeout(attempt(() => readHistory(place, async () => {})));
  const isEmpty = result?.ok === false && result.error.kind === 'not-found';
  return isEmpty ? { place: file, ignoredDatabase: place } : { place, ignoredDatabase: null };
}
