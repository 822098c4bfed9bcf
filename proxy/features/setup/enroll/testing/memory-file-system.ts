import { basename, dirname } from 'node:path';
import { editConfigText } from '#core/config/edit-file.ts';
import { err, ok } from '#core/util/result.ts';
import type { EnrollFileSystem } from '../file-system.ts';

/** An in-memory file system. Writes to the paths in `full` fail with ENOSPC. */
export type MemoryFileSystem = EnrollFileSystem & { files: Map<string, string>; full: Set<string> };

const fail = (code: string): never => {
  throw Object.assign(new Error(code), { code });
};

export function memoryFileSystem(files: Record<string, string> = {}): MemoryFileSystem {
  const contents = new Map(Object.entries(files));
  const full = new Set<string>();
  const write = (path: string, text: string): void => {
    if (full.has(path)) fail('ENOSPC');
    contents.set(path, text);
  };
  return {
    files: contents,
    full,
    read: (path) => contents.get(path) ?? null,
    list: (directory) =>
      [...contents.keys()].filter((path) => dirname(path) === directory).map((path) => basename(path)),
    create(path, text) {
      if (contents.has(path)) fail('EEXIST');
      write(path, text);
    },
    replace: write,
    edit(path, edits) {
      if (full.has(path)) return err(`${path} could not be written (ENOSPC)`);
      const before = contents.get(path) ?? '';
      const edited = editConfigText(before, edits);
      if (!edited.ok) return err(`${path} ${edited.error}`);
      write(path, edited.value);
      return ok(edited.value !== before);
    },
    remove: (path) => void contents.delete(path),
  };
}
