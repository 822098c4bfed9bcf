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
import type { Place } from './place.ts';

const OWNER_ALONE = 0o600;
/** A new configuration file contains no secrets yet, but may later. */
const NEW_SETTINGS = 0o600;

/** The real file system. Writes are flushed to disk before they return. */
export const systemPlace: Place = {
  read(path) {
    try {
      return decodeText(readFileSync(path));
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
      throw error;
    }
  },
  create: (path, text) => write(path, text, 'wx', OWNER_ALONE),
  replace(path, text) {
    const scratch = `${path}.${process.pid}.tmp`;
    try {
      write(scratch, text, 'wx', modeOf(path) ?? NEW_SETTINGS);
      renameSync(scratch, path);
    } catch (error) {
      rmSync(scratch, { force: true });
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
