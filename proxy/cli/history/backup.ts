import { stat } from 'node:fs/promises';
import { backUp } from '../../history/backup.ts';
import { type Place, nameOfPlace } from '../../history/place.ts';
import { type Output, done, failed } from '../output.ts';
import { formatBytes } from '../../config/values.ts';
import { writeWhole } from './whole-file.ts';

/** Runs `rollcall history backup FILE`. */
export function backupTo(to: string, place: Place, force: boolean): Promise<Output> {
  return writeWhole(to, force, async (scratch) => {
    const backedUp = await backUp(place, scratch);
    if (!backedUp.ok) return failed(`${nameOfPlace(place)} could not be backed up`, backedUp.error);
    const { size } = await stat(scratch);
    return done(`${to}: ${formatBytes(size)}\n`);
  });
}
