import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { decodeText } from '../../config/files.ts';
import type { EnrollFileSystem } from './file-system.ts';

const OWNER_ONLY = 0o600;
/** Only the owner can read a new configuration file, because secrets may be added to it later. */
const NEW_CONFIG_MODE = 0o600;

/** The real file system. Writes are flushed to disk before they return. */
export const systemFileSystem: EnrollFileSystem = {
  read(path) {
    try {
      return decodeText(readFileSync(path));
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
      throw error;
    }
  },
  create: (path, text) => write(path, text, 'wx', OWNER_ONLY),
  replace(path, text) {
    const tempPath = `${path}.${process.pid}.tmp`;
    try {
      write(tempPath, text, 'wx', modeOf(path) ?? NEW_CONFIG_MODE);
      renameSync(tempPath, path);
    } catch (error) {
      rmSync(tempPath, { force: true });
      throw error;
    }
  },
  remove: (path) => rmSync(path, { force: true }),
};

function write(path: string, text: string, flags: 'wx', mode: number): void {
  const file = openSync(path, flags, mode);
  try {
    writeSync(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

const modeOf = (path: string): number | null => statSync(path, { throwIfNoEntry: false })?.mode ?? null;
