import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { UNIT_FILE, quoteArgument } from './unit.ts';

export type Installation = {
  /** `npm` includes a checkout. */
  kind: 'deb' | 'archive' | 'npm';
  /** The path of the running Node.js executable. */
  node: string;
  /** The path of rollcall.mjs. */
  program: string;
  /** The executable that users run. */
  launcher: string;
  /** The current user ID, undefined on Windows. */
  uid: number | undefined;
};

/** `npm run release` adds this field to package.json. */
const Manifest = z.object({ distribution: z.enum(['deb', 'archive']).optional() });

/** `root` is the directory that contains package.json. */
export function readInstallation(root: string): Installation {
  const { distribution } = Manifest.parse(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')));
  const program = join(root, 'rollcall.mjs');
  return {
    kind: distribution ?? 'npm',
    node: process.execPath,
    program,
    launcher: distribution === undefined ? program : join(root, 'bin/rollcall'),
    uid: process.getuid?.(),
  };
}

/** Whether the service runs this installation. A checkout on the same machine is unrelated to the service. */
export function providesService({ kind, program }: Installation): boolean {
  if (kind === 'deb') return true;
  try {
    return readFileSync(UNIT_FILE, 'utf8').includes(quoteArgument(program));
  } catch {
    return false;
  }
}

/** The command with which an administrator manages the service. */
export function adminCommand({ launcher }: Pick<Installation, 'launcher'>): string {
  // sudo replaces PATH with the system directories.
  const found = ['/usr/local/bin/rollcall', '/usr/bin/rollcall'].find((path) => existsSync(path));
  if (found !== undefined && realpathSync(found) === launcher) return 'sudo rollcall';
  return `sudo ${/^[\w@+./-]+$/.test(launcher) ? launcher : `'${launcher.replaceAll("'", String.raw`'\''`)}'`}`;
}
