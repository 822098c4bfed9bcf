import { importHistory } from '../../history/import.ts';
import { takeLock } from '../../history/lock.ts';
import { type Place, nameOfPlace } from '../../history/place.ts';
import { type Output, dataInUse, done, failed } from '../output.ts';
import { formatCount } from './columns.ts';
import { linesOf } from './lines.ts';

/**
 * Runs `rollcall history import FILE`. Locks the data directory, so that a running server cannot mix its rows
 * with the import.
 */
export async function importFrom(from: string, place: Place, dataDir: string, pid: number): Promise<Output> {
  const lock = takeLock(dataDir, pid);
  if (!lock.ok) {
    return lock.error.kind === 'held'
      ? dataInUse(dataDir, lock.error.pid, 'stop that process before importing')
      : failed(`${dataDir} could not be locked`, lock.error);
  }
  try {
    const file = nameOfPlace(place);
    const rows = await importHistory(place, linesOf(from));
    return rows.ok
      ? done(`${file}: ${formatCount(rows.value)} rows\n`)
      : failed(`${from} could not be imported into ${file}`, rows.error);
  } finally {
    lock.value.release();
  }
}
