import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { backup } from 'node:sqlite';
import { shellArg } from '#core/domain/text/shell.ts';
import { formatLocation, type StoreLocation } from '../location/location.ts';
import { verifyCopy } from '../sql/check/check-file.ts';
import { type OnProgress, checkRows } from '../sql/check/check-rows.ts';
import { connectToCopy, connectToRead } from '../sql/connect.ts';
import { versionOf } from '../sql/migrations.ts';
import { StoreError, attempt } from '../sql/store-error.ts';
import type { StoreResult } from '../store.ts';

/**
 * Copies a consistent snapshot of the history to a new file, and verifies it. After a failure, the caller must discard
 * that file. Safe to run while a proxy is recording.
 */
export const backUp = (
  location: StoreLocation,
  to: string,
  onProgress?: OnProgress,
): StoreResult<{ damagedRow: string | null }> =>
  attempt(async () => {
    if (typeof location !== 'string')
      throw new StoreError(
        'failed',
        `to back up PostgreSQL, run: pg_dump --schema=rollcall --format=custom --file=FILE ${shellArg(formatLocation(location), 'URL')}`,
      );
    await copyAndVerify(location, to, onProgress);
    return { damagedRow: await firstDamagedRow(to, onProgress) };
  });

async function copyAndVerify(file: string, to: string, onProgress?: OnProgress): Promise<void> {
  using connection = connectToRead(file);
  const { database } = connection;
  database.exec('BEGIN; SELECT 1 FROM recorded');
  writeFileSync(to, '', { flag: 'wx', mode: 0o600 });
  onProgress?.('copying the history');
  // SQLite would read a relative path that starts with `file:` as a URI.
  await backup(database, resolve(to));
  // An open snapshot would make the proxy's write-ahead log grow during the check.
  database.exec('ROLLBACK');
  onProgress?.('checking the copy');
  verifyCopy(database, to);
}

/** Rollcall works with damaged rows, so they are reported but do not fail a backup. */
async function firstDamagedRow(copy: string, onProgress?: OnProgress): Promise<string | null> {
  using connection = connectToCopy(copy);
  const { database, sql } = connection;
  const [problem = null] = await checkRows({ db: sql, format: versionOf(database) }, 1, onProgress);
  return problem;
}

/** Whether an earlier backup can be opened, and has no damaged row. */
export async function isIntactBackup(file: string): Promise<boolean> {
  const damagedRow = await attempt(() => firstDamagedRow(file));
  return damagedRow.ok && damagedRow.value === null;
}

/**
 * Identifies a history by when it first recorded each of its objects. Retention and the size limit leave those times
 * as they are, so two copies of one history share some even if their periods no longer overlap.
 */
async function originsOf(copy: string): Promise<Set<string>> {
  using connection = connectToCopy(copy);
  // Deleted objects expire, and there can be very many of them.
  const rows = await connection.sql
    .selectFrom('entities')
    .select(['cluster', 'kind', 'name', 'first_ms'])
    .where('gone_ms', 'is', null)
    .execute();
  return new Set(rows.map((row) => JSON.stringify(row)));
}

/** Returns why `later` must not take the place of the `earlier` backup, or null if it may. */
export async function whyKeepBackup(earlier: string, later: string): Promise<string | null> {
  const origins = await attempt(() => originsOf(earlier));
  if (!origins.ok) {
    const { kind, message } = origins.error;
    // An empty file has no tables. A damaged one may still be the only copy.
    return kind === 'failed' ? null : `could not be compared with the history (${message})`;
  }
  const current = await originsOf(later);
  const isOtherHistory = origins.value.size > 0 && ![...origins.value].some((origin) => current.has(origin));
  return isOtherHistory ? 'shares nothing with the current history' : null;
}
