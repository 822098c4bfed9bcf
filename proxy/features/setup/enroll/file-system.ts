import type { editConfigFile } from '#core/config/edit-file.ts';

/** The file system operations that enrollment needs. They throw `node:fs` errors, which have a `code`. */
export type EnrollFileSystem = {
  /** Returns null if the file does not exist. */
  read(path: string): string | null;
  /** Returns the names in a directory. */
  list(directory: string): string[];
  /** Creates a private file for the user who owns `configPath` or the directory. Throws EEXIST if it exists. */
  create(path: string, text: string, configPath?: string): void;
  /** Replaces the file atomically. */
  replace(path: string, text: string): void;
  /** Edits the configuration file. It returns errors instead of throwing them. */
  edit: typeof editConfigFile;
  remove(path: string): void;
};
