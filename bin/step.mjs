import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Known failures: a pattern in the error or the output, and the cause with its fix. */
const CAUSES = [
  [/^AbortError/, 'it was interrupted; run the command again to continue'],
  [/spawn npm ENOENT/, 'npm was not found; install npm'],
  [/ENOSPC|no space left/i, 'the disk is full; free some space and try again'],
  [/EROFS|read-only file system/i, 'the directory is read-only; install Rollcall in a writable directory'],
  [/EACCES|EPERM|permission denied/i, 'permission was denied; run as the owner of the directory'],
  [
    /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|ERR_SOCKET_TIMEOUT/,
    'the npm registry is unreachable; check the network and the npm proxy and registry settings, then try again',
  ],
  [/EINTEGRITY|EBADCHECKSUM/, 'a downloaded package failed its integrity check; use another registry'],
  [/E404|ETARGET/, 'the registry does not have a package; use another registry'],
];

/**
 * Runs a step and prints its title and duration to stderr, leaving stdout to the command. The programs that the step
 * runs show their output only if they fail.
 *
 * @param {string} title
 * @param {(run: (program: string, args: string[], options: object) => Promise<unknown>) => Promise<unknown>} work
 */
export async function step(title, work) {
  const startedMs = performance.now();
  const interruption = new AbortController();
  const interrupt = () => interruption.abort();
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  process.stderr.write(`rollcall: ${title} ...`);
  try {
    await work((program, args, options) =>
      promisify(execFile)(program, args, { ...options, signal: interruption.signal }),
    );
  } catch (error) {
    process.stderr.write(' failed\n');
    fail(title, error);
  }
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  process.stderr.write(` ${((performance.now() - startedMs) / 1000).toFixed(1)} s\n`);
}

/**
 * Ends the process with the cause of an error, or with the whole output if the cause is unknown.
 *
 * @param {string} title
 * @param {Error & { stdout?: string }} error from a file operation, or from a program and then with its stderr
 */
export function fail(title, error) {
  const output = `${error}\n${error.stdout ?? ''}`;
  const cause = CAUSES.find(([pattern]) => pattern.test(output))?.[1];
  if (cause === undefined) process.stderr.write(`${output.trimEnd()}\n`);
  process.stderr.write(`rollcall: ${title} failed: ${cause ?? 'see the output above'}\n`);
  process.exit(1);
}
