import { HOUR_MS } from '../domain/time.ts';
import { type Files, systemFiles } from './files.ts';

/** The cache must expire, because a certificate can expire without any file changing. */
const GOOD_FOR_MS = HOUR_MS;

type Look = { look(): unknown; found: unknown };

/**
 * Caches the result of `read` until the content or mode of a file that it used changes. Validating the
 * certificates and keys of 100 clusters every few seconds would use significant CPU.
 */
export function whenChanged<T>(
  read: (files: Files) => T,
  { files = systemFiles, now = Date.now }: { files?: Files; now?(): number } = {},
): () => T {
  let last: { value: T; atMs: number; looks: readonly Look[] } | null = null;
  return () => {
    const nowMs = now();
    const isGood = last !== null && nowMs >= last.atMs && nowMs - last.atMs < GOOD_FOR_MS;
    if (last !== null && isGood && last.looks.every(({ look, found }) => look() === found)) return last.value;
    const looks: Look[] = [];
    const noting =
      <R>(look: (path: string) => R) =>
      (path: string): R => {
        const again = () => outcomeOf(() => look(path));
        looks.push({ look: again, found: again() });
        return look(path);
      };
    const value = read({ read: noting(files.read), mode: noting(files.mode) });
    last = { value, atMs: nowMs, looks };
    return value;
  };
}

/** Returns the result, or a comparable string for an error code. */
function outcomeOf(look: () => unknown): unknown {
  try {
    return look();
  } catch (error) {
    return error instanceof Error && 'code' in error ? `error ${String(error.code)}` : error;
  }
}
