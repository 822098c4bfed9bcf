import { NOT_UTF8 } from '#core/config/files.ts';

/**
 * `kind` is `settings` for invalid input or a file error, and `server` if the cluster rejected the request or
 * was unreachable. `inBrowser` replaces the texts that refer to the command line.
 */
export type EnrollFailure = { kind: 'settings' | 'server'; inBrowser?: Partial<Wording> } & Wording;
type Wording = { what: string; remedy: string };

export const serverFailure = (what: string, remedy: string): EnrollFailure => ({
  kind: 'server',
  what,
  remedy,
});
export const configFailure = (what: string, remedy: string, inBrowser?: Partial<Wording>): EnrollFailure => ({
  kind: 'settings',
  what,
  remedy,
  ...(inBrowser && { inBrowser }),
});

/** Describes a `node:fs` error. */
export const reasonOf = (error: unknown): string => {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA') return NOT_UTF8;
  if (code === 'EFBIG') return 'the file is too large';
  return code === 'EEXIST' ? 'the file already exists' : code || 'unknown error';
};
