import { chmod, copyFile, mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { formatBytes } from '../../config/values.ts';
import { type StoreLocation, formatLocation } from '../../history/location/location.ts';
import { backUp } from '../../history/transfer/backup.ts';
import { type Output, successOutput, failureOutput } from '../output.ts';
import { writeFileAtomically } from './atomic-file.ts';

/**
 * The other files of the data directory that a restored Rollcall needs. The marks in `maintenance/` are left out,
 * because their absence is what keeps a restored run from continuing.
 */
const STATE_FILE = /^(?:.+\.(?:pin|endpoints)\.json|session\.keys)$/;

const stateFilesIn = async (directory: string): Promise<string[]> =>
  (await readdir(directory)).filter((name) => STATE_FILE.test(name)).toSorted();

/** Returns the names of the copies. Only the owner may read them, because they include the session keys. */
async function copyStateFiles(dataDir: string, to: string): Promise<string[]> {
  const names = await stateFilesIn(dataDir);
  const earlier = await stateFilesIn(to).catch(() => []);
  for (const name of earlier) if (!names.includes(name)) await rm(join(to, name));
  if (names.length > 0) await mkdir(to, { recursive: true, mode: 0o700 });
  for (const name of names) {
    await copyFile(join(dataDir, name), join(to, name));
    await chmod(join(to, name), 0o600);
  }
  return names;
}

export function backupTo(to: string, place: StoreLocation, dataDir: string, force: boolean): Promise<Output> {
  return writeFileAtomically(to, force, async (scratch) => {
    const backedUp = await backUp(place, scratch);
    if (!backedUp.ok) return failureOutput(`${formatLocation(place)} could not be backed up`, backedUp.error);
    const { size } = await stat(scratch);
    const copies = await copyStateFiles(dataDir, `${to}.files`);
    const listed = copies.length === 0 ? '' : `${to}.files: ${copies.join(', ')}\n`;
    return successOutput(`${to}: ${formatBytes(size)}\n${listed}`);
  });
}
