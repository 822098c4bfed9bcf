import { spawn } from 'node:child_process';
import { LaunchError } from './progress.mjs';

/** Known failures: a pattern in the output, the cause and the fix. */
const CAUSES = [
  [/ENOSPC|no space left/i, 'the disk is full', 'free some space and try again'],
  [/EROFS|read-only file system/i, 'the directory is read-only', 'install Rollcall in a writable directory'],
  [/EACCES|EPERM|permission denied/i, 'permission was denied', 'run as the owner of the directory'],
  [
    /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|ERR_SOCKET_TIMEOUT/,
    'the npm registry is unreachable',
    'check the network and the npm proxy and registry settings, then try again',
  ],
  [/EINTEGRITY|EBADCHECKSUM/, 'a downloaded package failed its integrity check', 'use another registry'],
  [
    /E404|ETARGET/,
    'the registry does not have the package',
    'try another registry, such as https://registry.npmjs.org',
  ],
];

/** The retry settings survive a brief network failure, but fail quickly when offline. */
const NPM_FLAGS = [
  // During `npm install --global` from a Git URL, the environment says that every installation is global.
  '--global=false',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
  '--fetch-retries=2',
  '--fetch-retry-mintimeout=1000',
  '--fetch-retry-maxtimeout=5000',
];

/**
 * Runs npm and shows its output only if it fails.
 *
 * @param {string} task used in error messages, such as `install the dependencies`
 * @param {string[]} args
 * @param {{ cwd: string, env: NodeJS.ProcessEnv }} options
 */
export async function npm(task, args, options) {
  // On Windows, npm is a batch file and needs a shell. No argument contains a space, so quoting is not
  // needed.
  await runQuietly(task, 'npm', [...args, ...NPM_FLAGS], { ...options, shell: process.platform === 'win32' });
}

/**
 * Runs a program and shows its output only if it fails.
 *
 * @param {string} task used in error messages
 * @param {string} program
 * @param {string[]} args
 * @param {{ cwd: string, env: NodeJS.ProcessEnv, shell?: boolean }} options
 * @throws {LaunchError}
 */
export async function runQuietly(task, program, args, options) {
  const child = spawn(program, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  const append = (chunk) => {
    output += chunk;
  };
  child.stdout.setEncoding('utf8').on('data', append);
  child.stderr.setEncoding('utf8').on('data', append);
  const stop = (signal) => child.kill(signal);
  process.once('SIGINT', stop).once('SIGTERM', stop);
  const result = await new Promise((resolve) => {
    child.on('error', (error) => resolve(error));
    child.on('close', (code, signal) => resolve(code ?? signal));
  });
  process.removeListener('SIGINT', stop).removeListener('SIGTERM', stop);
  if (result === 0) return;
  if (result instanceof Error)
    throw new LaunchError(`cannot ${task}: ${program} was not found`, `install ${program}`);
  if (result === 'SIGINT' || result === 'SIGTERM')
    throw new LaunchError(`stopped by ${result}`, 'run the command again to continue');
  throw toLaunchError(task, output);
}

/**
 * @param {string} task
 * @param {string} output
 */
function toLaunchError(task, output) {
  const cause = CAUSES.find(([pattern]) => pattern.test(output));
  if (cause === undefined) return new LaunchError(`cannot ${task}`, 'see the output above', output);
  return new LaunchError(`cannot ${task}: ${cause[1]}`, cause[2]);
}

/**
 * Runs file operations and converts their errors to a LaunchError with a suggested fix.
 *
 * @template T
 * @param {string} task
 * @param {() => T} work
 * @returns {T}
 */
export function withFileErrors(task, work) {
  try {
    return work();
  } catch (error) {
    throw toLaunchError(task, String(error));
  }
}
