import { lchownSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Gives the history files that root created to the owner of the data directory, so that the service can
 * open them. Links are skipped, because that owner could point them at any file.
 */
export function restoreDataOwnership(dataDir: string): void {
  if (process.getuid?.() !== 0) return;
  const directory = statSync(dataDir, { throwIfNoEntry: false });
  if (directory?.isDirectory() !== true || directory.uid === 0) return;
  for (const name of readdirSync(dataDir).filter((each) => /^rollcall\.(?:db|lock)/.test(each))) {
    const path = join(dataDir, name);
    const file = lstatSync(path, { throwIfNoEntry: false });
    if (file?.isFile() === true && file.uid === 0 && file.nlink === 1)
      lchownSync(path, directory.uid, directory.gid);
  }
}
