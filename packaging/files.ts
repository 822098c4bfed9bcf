import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const ROOT = join(import.meta.dirname, '..');
export const EXECUTABLE = 0o755;

/** A problem that the user can fix. It is printed without a stack trace. */
export class ReleaseError extends Error {}

/** Writes a file and creates its directory. */
export function write(path: string, content: string | Buffer, mode = 0o644): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode });
}

/** Runs a program and returns its standard output. */
export function run(cwd: string, program: string, ...args: readonly string[]): string {
  try {
    return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity });
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const isMissing = 'code' in error && error.code === 'ENOENT';
    throw new ReleaseError(
      isMissing ? `${program} is not installed; see packaging/README.md` : error.message,
    );
  }
}
