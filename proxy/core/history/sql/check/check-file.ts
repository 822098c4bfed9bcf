/** SQLite's own checks of a file's structure. They do not look inside the values that Rollcall stores. */

import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { StoreError, damageError, toStoreFailure } from '../store-error.ts';

/** How long a statement waits for another process, such as an import. */
export const BUSY_TIMEOUT_MS = 5000;

/** Only the first row is read, because SQLite often fails on the damage right after it has described it. */
function requireOk(database: DatabaseSync, pragma: string): void {
  const report = String(database.prepare(`PRAGMA ${pragma}`, { returnArrays: true }).get()?.[0]);
  if (report === 'ok') return;
  throw damageError(report.split('\n').find((line) => !line.startsWith('***')) ?? report);
}

/** Reads every block, and compares the indexes with their tables. Throws at the first damage. */
export const requireIntact = (database: DatabaseSync): void => requireOk(database, 'integrity_check(1)');

/** Reads the blocks of a table and its indexes, without comparing them. `sqlite_schema` covers the free list. */
export const requireIntactBlocks = (database: DatabaseSync, table: string): void =>
  requireOk(database, `quick_check('${table.replaceAll("'", "''")}')`);

/** Opens a new copy that nobody else uses. */
export function openCopy(path: string): DatabaseSync {
  // A read-only connection would leave `-wal` and `-shm` files behind. `rw` does not create a missing file.
  const copy = new DatabaseSync(`${pathToFileURL(path).href}?mode=rw`, { timeout: BUSY_TIMEOUT_MS });
  try {
    // This mode needs no shared memory, which a network file system may not offer.
    copy.exec('PRAGMA locking_mode = EXCLUSIVE');
    return copy;
  } catch (error) {
    copy.close();
    throw error;
  }
}

/** Throws if the copy is damaged. The failure is `corrupt` only if the original is damaged too. */
export function verifyCopy(original: DatabaseSync, path: string): void {
  try {
    using copy = openCopy(path);
    requireIntact(copy);
  } catch (error) {
    if (toStoreFailure(error).kind !== 'corrupt') throw error;
    requireIntact(original);
    throw new StoreError(
      'failed',
      `the history is intact, but its copy ${path} was damaged; check the disk that it was written to`,
    );
  }
}
