import { HOUR_MS } from '../domain/time.ts';
import { type Files, systemFiles } from './files.ts';

/** The cache must expire, because a certificate can expire without any file changing. */
const CACHE_TTL_MS = HOUR_MS;

type FileCheck = { check(): unknown; found: unknown };

/**
 * Caches the result of `read` until the content or permissions of a file that it used change. Validating the
 * certificates and keys of 100 clusters every few seconds would use significant CPU.
 */
export function cacheUntilFilesChange<T>(
  read: (files: Files) => T,
  { files = systemFiles, now = Date.now }: { files?: Files; now?(): number } = {},
): () => T {
  let last: { value: T; atMs: number; checks: readonly FileCheck[] } | null = null;
  return () => {
    const nowMs = now();
    const isFresh = last !== null && nowMs >= last.atMs && nowMs - last.atMs < CACHE_TTL_MS;
    if (last !== null && isFresh && last.checks.every(({ check, found }) => check() === found))
      return last.value;
    const checks: FileCheck[] = [];
    const tracked =
      <R>(check: (path: string) => R) =>
      (path: string): R => {
        const recheck = () => outcomeOf(() => check(path));
        checks.push({ check: recheck, found: recheck() });
        return check(path);
      };
    const value = read({
      read: tracked(files.read),
      mode: tracked(files.mode),
      accessClass: tracked(files.accessClass),
    });
    last = { value, atMs: nowMs, checks };
    return value;
  };
}

/**
 * Returns the result of `check`. If it throws, returns the error code as a string, so that outcomes can be
 * compared.
 */
function outcomeOf(check: () => unknown): unknown {
  try {
    return check();
  } catch (error) {
    return error instanceof Error && 'code' in error ? `error ${String(error.code)}` : error;
  }
}
