import { readdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { editConfigFile } from '#core/config/edit-file.ts';
import { systemFiles } from '#core/config/files.ts';
import { createFile, replaceFile } from '#core/util/write-file.ts';
import type { EnrollFileSystem } from './file-system.ts';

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
  list: (directory) => readdirSync(directory),
  create(path, text, configPath) {
    createFile(path, text, [...(configPath === undefined ? [] : [configPath]), dirname(path)]);
  },
  replace: replaceFile,
  edit: editConfigFile,
  remove: (path) => rmSync(path, { force: true }),
};
