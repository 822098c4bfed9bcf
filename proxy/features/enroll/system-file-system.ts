import {
  closeSync,
  fchmodSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { systemFiles } from '../../config/files.ts';
import { inheritOwner } from '../../util/ownership.ts';
import type { EnrollFileSystem } from './file-system.ts';

/** Also applies to a new configuration file, because secrets may be added to it later. */
const OWNER_ONLY = 0o600;
const GROUP_READ = 0o040;
const OTHERS_READ = 0o004;

/**
 * The real file system. Writes are flushed to disk before they return. As root, a replaced file keeps its
 * owner, and a new file gets the owner of the configuration file or of its directory.
 */
export const systemFileSystem: EnrollFileSystem = {
  read(path) {
    try {
      return systemFiles.read(path);
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
      throw error;
    }
  },
  create(path, text, configPath) {
    const models = [...(configPath === undefined ? [] : [configPath]), dirname(path)];
    write(path, text, (file) => shareLike(file, models));
  },
  replace(path, text) {
    const tempPath = `${path}.${process.pid}.tmp`;
    const old = statSync(path, { throwIfNoEntry: false });
    write(tempPath, text, (file) => {
      if (old === undefined) return shareLike(file, [dirname(path)]);
      inheritOwner(file, path);
      fchmodSync(file, old.mode & 0o777);
    });
    try {
      renameSync(tempPath, path);
    } catch (error) {
      rmSync(tempPath, { force: true });
      throw error;
    }
  },
  remove: (path) => rmSync(path, { force: true }),
};

/** If root owns the configuration and only its group may read it, the service reads through that group. */
function shareLike(file: number, models: readonly string[]): void {
  const owner = inheritOwner(file, ...models);
  if (owner?.uid === 0 && (owner.mode & (GROUP_READ | OTHERS_READ)) === GROUP_READ)
    fchmodSync(file, OWNER_ONLY | GROUP_READ);
}

/** Creates a file, and removes it again if it cannot be completed. */
function write(path: string, text: string, setAccess: (file: number) => void): void {
  const file = openSync(path, 'wx', OWNER_ONLY);
  try {
    setAccess(file);
    writeFileSync(file, text);
    fsyncSync(file);
  } catch (error) {
    rmSync(path, { force: true });
    throw error;
  } finally {
    closeSync(file);
  }
}
