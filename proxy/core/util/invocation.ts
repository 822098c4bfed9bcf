/** Determines what a user types to run this installation of Rollcall. The result never downloads a package. */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join, relative, sep } from 'node:path';

export type Invocation = {
  /** What a message writes for `rollcall` when it names a command. It can contain a path. */
  command: string;
  /** The same without directories, for text that viewers can read, such as the errors of a configuration. */
  publicCommand: string;
  /** The program that restarts Rollcall. Null if it was started from a shell. */
  supervisor: 'systemd' | 'container' | null;
};

export type InvocationSources = {
  env: Readonly<Record<string, string | undefined>>;
  cwd: string;
  isWindows: boolean;
  supervisor: Invocation['supervisor'];
};

const NAME = 'rollcall';

/**
 * The systemd unit, the Debian package and the container image set ROLLCALL_COMMAND. Otherwise the command is derived
 * from ROLLCALL_LAUNCHER, which `rollcall.mjs` and the archive's wrapper set to their own path.
 */
export function findInvocation(sources: InvocationSources): Invocation {
  const { env, supervisor } = sources;
  const configured = env['ROLLCALL_COMMAND']?.trim() ?? '';
  const sudo = (configured === '' ? env['SUDO_USER'] !== undefined : configured.startsWith('sudo '))
    ? 'sudo '
    : '';
  if (configured !== '')
    return {
      command: configured,
      publicCommand: /[/\\]/.test(configured) ? sudo + NAME : configured,
      supervisor,
    };
  const [command, publicCommand] = launcherCommands(sources);
  return { command: sudo + command, publicCommand: sudo + publicCommand, supervisor };
}

function launcherCommands({ env, cwd, isWindows, supervisor }: InvocationSources): [string, string] {
  const launcher = env['ROLLCALL_LAUNCHER'] ?? '';
  if (launcher === '' || isInPath(launcher, env['PATH'] ?? '', isWindows)) return [NAME, NAME];
  const fromCwd = relative(cwd, launcher);
  // The working directory of a service is not the user's.
  const isNear = supervisor === null && !fromCwd.startsWith('..') && !isAbsolute(fromCwd);
  const path = isNear ? `.${sep}${fromCwd}` : launcher;
  const name = basename(launcher);
  if (isWindows) return [`node "${path}"`, `node ${name}`];
  return [quote(path), name === NAME ? NAME : `./${name}`];
}

/** Whether the first `rollcall` in the search path is this launcher. */
function isInPath(launcher: string, searchPath: string, isWindows: boolean): boolean {
  // npm adds these directories only for the command that it runs.
  const directories = searchPath
    .split(delimiter)
    .filter((each) => !each.endsWith(join('node_modules', '.bin')));
  const found = directories.find((each) => isAbsolute(each) && existsSync(join(each, NAME)));
  if (found === undefined) return false;
  // On Windows, npm installs a script next to the package instead of a link.
  const target = isWindows ? join(found, 'node_modules', NAME, basename(launcher)) : join(found, NAME);
  return existsSync(target) && existsSync(launcher) && realpathSync(target) === realpathSync(launcher);
}

const quote = (path: string): string =>
  /^[\w./@+-]+$/.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`;

function findSupervisor(): Invocation['supervisor'] {
  const groups = existsSync('/proc/self/cgroup') ? readFileSync('/proc/self/cgroup', 'utf8') : '';
  if (groups.includes('/system.slice/rollcall.service')) return 'systemd';
  // A development container does not set ROLLCALL_COMMAND, and its user starts Rollcall from a shell.
  const isContainer = existsSync('/.dockerenv') || existsSync('/run/.containerenv');
  return isContainer && process.env['ROLLCALL_COMMAND'] !== undefined ? 'container' : null;
}

export const INVOCATION: Invocation = findInvocation({
  env: process.env,
  cwd: process.cwd(),
  isWindows: process.platform === 'win32',
  supervisor: findSupervisor(),
});
