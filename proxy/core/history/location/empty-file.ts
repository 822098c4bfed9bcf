import { statSync } from 'node:fs';
import type { StoreLocation } from './location.ts';

/** SQLite treats an empty file as a new database, which would hide a failed copy or restore. */
export function warnIfEmptyFile(
  location: StoreLocation,
  log: { warn(details: object, message: string): void },
): void {
  if (typeof location !== 'string' || !isEmptyFile(location)) return;
  log.warn(
    { file: location },
    'the database file exists but is empty, so a new history starts; if it contained history, stop Rollcall and restore a backup',
  );
}

function isEmptyFile(path: string): boolean {
  try {
    return statSync(path).size === 0;
  } catch {
    // Opening the store reports why the file is inaccessible.
    return false;
  }
}
