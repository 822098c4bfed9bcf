import { stat } from 'node:fs/promises';
import { backUp } from '../../history/transfer/backup.ts';
import { type StoreLocation, formatLocation } from '../../history/location/location.ts';
import { type Output, successOutput, failureOutput } from '../output.ts';
import { formatBytes } from '../../config/values.ts';
import { writeFileAtomically } from './atomic-file.ts';

export function backupTo(to: string, place: StoreLocation, force: boolean): Promise<Output> {
  return writeFileAtomically(to, force, async (scratch) => {
    const backedUp = await backUp(place, scratch);
    if (!backedUp.ok) return failureOutput(`${formatLocation(place)} could not be backed up`, backedUp.error);
    const { size } = await stat(scratch);
    return successOutput(`${to}: ${formatBytes(size)}\n`);
  });
}
