import { importHistory } from '../../history/import.ts';
import { acquireLock } from '../../history/lock.ts';
import { type StoreLocation, formatLocation } from '../../history/location.ts';
import { type Output, dataInUse, successOutput, failureOutput } from '../output.ts';
import { formatCount } from './columns.ts';
import { readLines } from './lines.ts';

/**
 * Runs `rollcall history import FILE`. Locks the data directory, so that a running server cannot mix its rows
 * with the import.
 */
export async function importFrom(
  from: string,
  place: StoreLocation,
  dataDir: string,
  pid: number,
): Promise<Output> {
  const lock = acquireLock(dataDir, pid);
  if (!lock.ok) {
    return lock.error.kind === 'held'
      ? dataInUse(dataDir, lock.error.pid, 'stop that process before importing')
      : failureOutput(`${dataDir} could not be locked`, lock.error);
  }
  try {
    const file = formatLocation(place);
    const rows = await importHistory(place, readLines(from));
    return rows.ok
      ? successOutput(`${file}: ${formatCount(rows.value)} rows\n`)
      : failureOutput(`${from} could not be imported into ${file}`, rows.error);
  } finally {
    lock.value.release();
  }
}
