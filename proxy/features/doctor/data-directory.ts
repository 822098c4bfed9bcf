/** Checks the data directory's permissions and lock. */

import { existsSync } from 'node:fs';
import { access, constants, mkdtemp, rmdir, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { shellArg } from '#core/domain/text/shell.ts';
import { lockFile, acquireLock } from '#core/history/location/lock.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { formatMode, modeOf } from './files.ts';
import { type Finding, reporterFor } from './finding.ts';

const CHOOSE_ANOTHER = 'choose another directory with ROLLCALL_DATA or "data" in rollcall.yaml';

/** `pid` is the current process ID. Does not create the directory, and leaves no files behind. */
export async function examineDataDirectory(dataDir: string, pid: number): Promise<Finding[]> {
  const reporter = reporterFor(dataDir);
  const kind = await kindOf(dataDir);
  if (kind === 'file') return [reporter.problem('data', 'it is a file, not a directory', CHOOSE_ANOTHER)];
  if (kind === 'hidden')
    return [
      reporter.problem(
        'data',
        'the directory cannot be accessed',
        'run this as the user that Rollcall runs as',
      ),
    ];
  if (kind === 'missing') return [await missing(dataDir)];
  const code = await writeErrorCode(dataDir);
  if (code !== null) {
    const remedy = `chown it to the user that Rollcall runs as, and run doctor as that user; or ${CHOOSE_ANOTHER}`;
    return [reporter.problem('data', `the directory is not writable (${code})`, remedy)];
  }
  const mode = await modeOf(dataDir);
  const open = mode !== null && (mode & 0o022) !== 0;
  return [
    open
      ? reporter.warning(
          'data',
          `writable by other users (mode ${formatMode(mode)})`,
          `chmod go-w ${shellArg(dataDir, 'DIRECTORY')}`,
        )
      : reporter.ok('data', 'the directory is writable'),
    checkLock(dataDir, pid),
  ];
}

type Kind = 'directory' | 'file' | 'missing' | 'hidden';

async function kindOf(path: string): Promise<Kind> {
  try {
    return (await stat(path)).isDirectory() ? 'directory' : 'file';
  } catch (error) {
    const code = codeOf(error);
    return code === 'ENOENT' ? 'missing' : code === 'ENOTDIR' ? 'file' : 'hidden';
  }
}

/** Returns the directory, or its nearest existing ancestor. */
export function nearestExisting(directory: string): string {
  const above = dirname(directory);
  return existsSync(directory) || above === directory ? directory : nearestExisting(above);
}

/** Checks whether `rollcall start` would have permission to create the missing directory. */
async function missing(dataDir: string): Promise<Finding> {
  const reporter = reporterFor(dataDir);
  const nearest = nearestExisting(dataDir);
  try {
    await access(nearest, constants.W_OK | constants.X_OK);
    return reporter.note('data', `it does not exist yet; ${INVOCATION.command} start will create it`, null);
  } catch (error) {
    const remedy = `create it for the user that Rollcall runs as; or ${CHOOSE_ANOTHER}`;
    return reporter.problem(
      'data',
      `it does not exist, and ${nearest} is not writable (${codeOf(error)})`,
      remedy,
    );
  }
}

/** Attempts a real write, because permission bits do not reveal a read-only or full file system. */
async function writeErrorCode(dataDir: string): Promise<string | null> {
  try {
    await rmdir(await mkdtemp(join(dataDir, '.rollcall-doctor-')));
    return null;
  } catch (error) {
    return codeOf(error);
  }
}

/**
 * Tests the lock by briefly acquiring it. A missing lock file is not created, because a file owned by the
 * current user could lock out the service user.
 */
function checkLock(dataDir: string, pid: number): Finding {
  const reporter = reporterFor(dataDir);
  if (!existsSync(lockFile(dataDir))) return reporter.ok('lock', 'not in use');
  const lock = acquireLock(dataDir, pid);
  if (lock.ok) {
    lock.value.release();
    return reporter.ok('lock', 'not currently in use');
  }
  if (lock.error.kind === 'held') {
    return reporter.note('lock', `Rollcall is running as process ${lock.error.pid}`, null, {
      pid: lock.error.pid,
    });
  }
  const remedy = `chown ${shellArg(lockFile(dataDir), 'FILE')} to the user that Rollcall runs as`;
  return reporter.warning('lock', `the directory cannot be locked: ${lock.error.message}`, remedy);
}

const codeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : 'unknown error';
