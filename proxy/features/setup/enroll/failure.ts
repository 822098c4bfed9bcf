/**
 * `kind` is `settings` for invalid input or a file error, and `server` if the cluster rejected the request or
 * was unreachable.
 */
export type EnrollFailure = { kind: 'settings' | 'server'; what: string; remedy: string };

export const serverFailure = (what: string, remedy: string): EnrollFailure => ({
  kind: 'server',
  what,
  remedy,
});
export const configFailure = (what: string, remedy: string): EnrollFailure => ({
  kind: 'settings',
  what,
  remedy,
});

/** Describes a `node:fs` error. */
export const reasonOf = (error: unknown): string => {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  if (code === 'EFBIG') return 'the file is too large';
  return code === 'EEXIST' ? 'the file already exists' : code || 'unknown error';
};
