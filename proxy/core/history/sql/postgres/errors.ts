/** Classifies and describes the errors of the `pg` library. */

import { StoreError, isSqlState } from '../store-error.ts';

export const codeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : '';

/**
 * True if the server returned the error. Otherwise the state of the statement and of the connection is
 * unknown.
 */
export const isServerError = (error: unknown): boolean => isSqlState(codeOf(error));

/** `pg` gives these errors no code, so they are recognized by their message. */
export const TIMEOUT = /timeout/i;
export const NO_TLS = /does not support SSL/;

const HINTS: readonly (readonly [RegExp, string])[] = [
  [TIMEOUT, 'the server is not responding'],
  [/password must be a/, 'the server requires a password; configure a password file'],
  [NO_TLS, 'the server does not support TLS; on a trusted network, add ?sslmode=disable to the URL'],
  [
    /^(?:SELF_SIGNED|DEPTH_ZERO|UNABLE_TO)/,
    'the server certificate is from an unknown CA; set sslrootcert in the URL to the CA file',
  ],
];

export function describeError(error: unknown): string {
  const code = codeOf(error);
  // The error has no message if the host has several addresses and all of them refuse the connection.
  const message = error instanceof Error && error.message !== '' ? error.message : code;
  return HINTS.find(([pattern]) => pattern.test(code) || pattern.test(message))?.[1] ?? message;
}

export const noConnection = (reason: string): StoreError =>
  new StoreError('cannot-open', `no connection to the database: ${reason}`);

export const connectionError = (error: unknown): StoreError => noConnection(describeError(error));
