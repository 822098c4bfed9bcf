/** SQLite's own checks of a file's structure. They do not look inside the values that Rollcall stores. */

import Database from 'better-sqlite3';
import { StoreError, damageError, toStoreFailure } from '../store-error.ts';

/** Only the first row is read, because SQLite often fails on the damage right after it has described it. */
function requireOk(database: Database.Database, pragma: string): void {
  const report = String(database.prepare(`PRAGMA ${pragma}`).pluck().get());
  if (report === 'ok') return;
  throw damageError(report.split('\n').find((line) => !line.startsWith('***')) ?? report);
}

/** Reads every block, and compares the indexes with their tables. Throws at the first damage. */
export const requireIntact = (database: Database.Database): void => requireOk(database, 'integrity_check(1)');

/** Reads the blocks of a table and its indexes, without comparing them. `sqlite_schema` covers the free list. */
export const requireIntactBlocks = (database: Database.Database, table: string): void =>
  requireOk(database, `quick_check('${table.replaceAll("'", "''")}')`);

/** Opens a new copy that nobody else uses. */
export function openCopy(path: string): Database.Database {
  // A read-only connection would leave `-wal` and `-shm` files behind.
  const copy = new Database(path, { fileMustExist: true });
  try {
    // This mode needs no shared memory, which a network file system may not offer.
    copy.pragma('locking_mode = EXCLUSIVE');
    return copy;
  } catch (error) {
    copy.close();
    throw error;
  }
}

/** Throws if the copy is damaged. The failure is `corrupt` only if the original is damaged too. */
export function verifyCopy(original: Database.Database, path: string): void {
  let copy: Database.Database | undefined;
  try {
    copy = openCopy(path);
    requireIntact(copy);
  } catch (error) {
    if (toStoreFailure(error).kind !== 'corrupt') throw error;
    requireIntact(original);
    throw new StoreError(
      'failed',
      `the history is intact, but its copy ${path} was damaged; check the disk that it was written to`,
    );
  } finally {
    copy?.close();
  }
}
