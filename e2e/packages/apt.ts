import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

/** Runs a command, and returns whether it succeeded. Only `signal` can interrupt it. */
export type Run = (
  command: readonly [string, ...string[]],
  options?: { env?: Record<string, string>; signal?: AbortSignal },
) => Promise<boolean>;

export const run: Run = ([program, ...args], { env, signal } = {}) =>
  new Promise((resolve) => {
    const child = spawn(program, args, {
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive', ...env },
      stdio: ['ignore', 'ignore', 'inherit'],
      // Ctrl-C reaches a whole process group, and would leave packages half configured.
      detached: true,
      signal,
    });
    child.on('error', () => resolve(false));
    child.on('close', (code) => resolve(code === 0));
  });

/** Without `--no-remove`, Postfix would replace the machine's mail server. */
export const APT_INSTALL = [
  'apt-get',
  'install',
  '--yes',
  '--no-remove',
  '--no-upgrade',
  '--no-install-recommends',
] as const;

/** Ubuntu does not count, because its Chromium, Firefox and LXD are snaps. */
export function isRootOnDebian(): boolean {
  if (process.getuid?.() !== 0 || !existsSync('/etc/os-release')) return false;
  const ids = readFileSync('/etc/os-release', 'utf8').match(/^ID(?:_LIKE)?=.*/gm) ?? [];
  return ids.some((id) => id.includes('debian')) && !ids.some((id) => id.includes('ubuntu'));
}

/** Unlike the installation, the download is safe to interrupt. */
export async function download(packages: readonly string[], signal: AbortSignal): Promise<boolean> {
  const attempt = (): Promise<boolean> => run([...APT_INSTALL, '--download-only', ...packages], { signal });
  if (await attempt()) return true;
  if (signal.aborted) return false;
  process.stdout.write('Updating the package lists, and trying again\n');
  // One unreachable repository fails the update, although the other lists are then current.
  await run(['apt-get', 'update'], { signal });
  return attempt();
}
