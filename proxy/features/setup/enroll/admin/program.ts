/** Finds and runs the `lxc` and `incus` programs. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type Result, err, ok } from '#core/util/result.ts';
import { reasonOf } from '../failure.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/** The environment of a program, and its user if that is not the current one. */
export type RunAs = { env: Variables; uid?: number; gid?: number };

const TIMEOUT_MS = 60_000;
const MAX_SCRIPT_BYTES = 16_384;

/** Searches `PATH`, then `fallbacks`. Relative entries are skipped, because this may run as root. */
export function findProgram(name: string, env: Variables, fallbacks: readonly string[]): string | null {
  const directories = [...(env['PATH'] ?? '').split(delimiter), ...fallbacks].filter(isAbsolute);
  return directories.map((directory) => join(directory, name)).find(isInstalled) ?? null;
}

function isInstalled(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    const stats = statSync(path);
    // Ubuntu ships a script named lxc that installs the LXD snap when it is run.
    const isInstaller = stats.size < MAX_SCRIPT_BYTES && readFileSync(path).includes('lxd-installer');
    return stats.isFile() && !isInstaller;
  } catch {
    return false;
  }
}

/**
 * Runs a program without a shell. Returns its standard output, or its error message. The message never
 * includes standard output, which may contain a token.
 */
export async function runProgram(
  path: string,
  args: readonly string[],
  { env, ...user }: RunAs,
): Promise<Result<string, string>> {
  try {
    const child = spawn(path, args, {
      ...user,
      // The C locale keeps the client's messages in the language of Rollcall's own.
      env: { ...env, LC_ALL: 'C' },
      // Another user may not have access to the current directory.
      cwd: '/',
      stdio: ['ignore', 'pipe', 'pipe'],
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const [stdout, stderr] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    if (child.exitCode === 0) return ok(stdout);
    // On first use, the clients print a welcome message before the error.
    const message = /^Error: (.+)/m.exec(stderr)?.[1] ?? stderr.trim().split('\n').at(-1);
    return err(message || `exited with ${child.signalCode ?? `code ${child.exitCode}`}`);
  } catch (error) {
    const reason = reasonOf(error);
    return err(reason === 'ABORT_ERR' ? `no response in ${TIMEOUT_MS / 1000} s` : `cannot be run: ${reason}`);
  }
}

/** Returns the user who ran `sudo`, with that user's home directory. Returns null outside of sudo. */
export async function sudoUser(env: Variables): Promise<RunAs | null> {
  const id = env['SUDO_UID'] ?? '';
  if (process.geteuid?.() !== 0 || !/^[1-9]\d*$/.test(id)) return null;
  const getent = findProgram('getent', env, ['/usr/bin']);
  const entry = getent === null ? null : await runProgram(getent, ['passwd', id], { env });
  if (entry?.ok !== true) return null;
  const [name, , , gid, , home] = entry.value.split(':');
  return { uid: Number(id), gid: Number(gid), env: { ...env, HOME: home, USER: name, LOGNAME: name } };
}
