/** Reads the kiosk setup from `docs/wall.md` and its example files. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';

const DOCS = join(import.meta.dirname, '../../docs');
export const KIOSK_DIR = join(DOCS, 'kiosk');

export type Recipe = {
  files: readonly string[];
  /** The text of `rollcall-wall.service`. */
  unit: string;
  /** The kiosk command, split into arguments as systemd does. */
  command: readonly string[];
  /** `docs/wall.md`. */
  document: string;
};

export async function readRecipe(): Promise<Recipe> {
  const unit = await readFile(join(KIOSK_DIR, 'rollcall-wall.service'), 'utf8');
  return {
    files: await readdir(KIOSK_DIR),
    unit,
    command: commandOf(unit),
    document: await readFile(join(DOCS, 'wall.md'), 'utf8'),
  };
}

/** Splits the unit's `ExecStart`, including continuation lines. Quoting is not supported. */
export function commandOf(unit: string): string[] {
  const [, command] = /^ExecStart=(.*)$/m.exec(unit.replaceAll(/\\\n\s*/g, '')) ?? [];
  if (command === undefined) throw new Error('The unit starts nothing.');
  return command.split(/\s+/);
}

/** The browser's flags, without the URL. */
export const flagsIn = (command: readonly string[]): string[] =>
  command.slice(command.indexOf('/usr/bin/chromium') + 1).filter((word) => word.startsWith('--'));
