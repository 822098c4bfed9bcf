/** Shared by the scripts behind `npm test` and `npm run check`. */

import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '..');

/** The exit code of a skipped check, as in automake. */
export const SKIPPED = 77;

export type RunOptions = {
  env?: Record<string, string>;
  signal: AbortSignal;
};

/** Runs a program in the package directory with inherited output and no input. */
export async function run(
  program: string,
  args: readonly string[],
  { env = {}, signal }: RunOptions,
): Promise<number> {
  const child = spawn(program, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  const stop = (): void => void child.kill('SIGTERM');
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop, { once: true });
  const exitCode = await new Promise<number>((resolve) => {
    child.on('error', (error) => {
      process.stderr.write(`${program}: ${error.message}\n`);
      resolve(127);
    });
    child.on('close', (code, killedBy) =>
      resolve(code ?? 128 + (killedBy === null ? 0 : constants.signals[killedBy])),
    );
  });
  signal.removeEventListener('abort', stop);
  return exitCode;
}

export function dependencyBin(name: string): string {
  return join(ROOT, 'node_modules/.bin', name);
}

/** Aborts on SIGINT, SIGTERM or SIGHUP, which stops the current program and skips the rest. */
export function untilInterrupted(): AbortSignal {
  const controller = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(name, () => controller.abort());
  return controller.signal;
}

/** Formats the time since `startedMs`, a `performance.now()` value, such as `12.3 s`. */
export function formatElapsed(startedMs: number): string {
  return `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
}

export const heading = (text: string): string => `\n=== ${text}\n`;

/** CI parses this line. */
export function formatTotals({
  passed,
  failed,
  skipped,
}: Record<'passed' | 'failed' | 'skipped', number>): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}
