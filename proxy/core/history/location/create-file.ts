import { closeSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { inheritOwner } from '#core/util/ownership.ts';

/**
 * Creates an empty file that only its owner can access. Root creates it for the owner of the directory, so
 * that the service can use it. SQLite applies the same owner and mode to `-wal` and `-shm`. An existing file
 * is left unchanged.
 */
export function createPrivateFile(path: string): void {
  using stack = new DisposableStack();
  try {
    const descriptor = stack.adopt(openSync(path, 'wx', 0o600), closeSync);
    inheritOwner(descriptor, dirname(path));
  } catch {
    // The file exists or cannot be created. Opening the database reports the second case.
  }
}
