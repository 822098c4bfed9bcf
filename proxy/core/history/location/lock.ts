/**
 * Ensures that only one process writes to a data directory. It uses SQLite's portable locking on a file next
 * to the history, and stores the holder's PID in that file's header. The operating system releases the lock
 * however the process exits.
 * A PID file would be unreliable, because it survives a power failure and containers reuse the same low PIDs.
 */

import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { makeDirectory } from '#core/util/ownership.ts';
import { err, ok, type Result } from '#core/util/result.ts';
import { isSqliteError } from '../sql/store-error.ts';
import { createPrivateFile } from './create-file.ts';

export type Lock = { release(): void };

/** `unavailable` means that locking is impossible, for example in a read-only directory or on a full disk. */
export type LockError = { kind: 'held'; pid: number } | { kind: 'unavailable'; message: string };

export const lockFile = (dataDir: string): string => join(dataDir, 'rollcall.lock');

/** Keeps a reference to each database. Garbage collection would otherwise close it and release the lock. */
const OPEN_LOCKS = new Set<DatabaseSync>();

export function acquireLock(dataDir: string, pid: number): Result<Lock, LockError> {
  let file: DatabaseSync | undefined;
  try {
    makeDirectory(dataDir);
    createPrivateFile(lockFile(dataDir));
    file = new DatabaseSync(lockFile(dataDir), { timeout: 0 });
    hold(file, pid);
    OPEN_LOCKS.add(file);
    return ok({ release: createRelease(file) });
  } catch (error) {
    const lockError = toLockError(error, file);
    file?.close();
    return err(lockError);
  }
}

/**
 * Takes the lock by leaving a write transaction open, which blocks all other writers. The PID must be
 * committed first, so the loop retries if another process writes its own PID in between.
 */
function hold(file: DatabaseSync, pid: number): void {
  for (;;) {
    file.exec('BEGIN IMMEDIATE');
    if (holderPid(file) === pid) return;
    file.exec(`PRAGMA user_version = ${pid}; COMMIT`);
  }
}

function createRelease(file: DatabaseSync): () => void {
  return () => {
    if (!OPEN_LOCKS.delete(file)) return;
    file.exec('ROLLBACK');
    file.close();
  };
}

function holderPid(file: DatabaseSync): number {
  return Number(file.prepare('PRAGMA user_version').get()?.['user_version']);
}

/** The holder may be writing its PID, which briefly blocks readers too. */
function waitForHolderPid(file: DatabaseSync): number {
  file.exec('PRAGMA busy_timeout = 2000');
  return holderPid(file);
}

function toLockError(error: unknown, file: DatabaseSync | undefined): LockError {
  if (isSqliteError(error, 'BUSY') && file !== undefined)
    return { kind: 'held', pid: waitForHolderPid(file) };
  return { kind: 'unavailable', message: error instanceof Error ? error.message : String(error) };
}
