/** Converts connection errors into a `Failure`, which has a kind to branch on and a message to display. */

import type { Failure, FailureKind } from '../wire/snapshot.ts';

export class ConnectionError extends Error {
  readonly kind: FailureKind;

  constructor(kind: FailureKind, message: string) {
    super(message);
    this.name = 'ConnectionError';
    this.kind = kind;
  }
}

export const closedByRollcall = (): Error => new ConnectionError('reset', 'Rollcall closed the connection');

const KIND_OF_CODE: ReadonlyMap<string, FailureKind> = new Map([
  ['ECONNREFUSED', 'refused'],
  ['EHOSTUNREACH', 'unreachable'],
  ['ENETUNREACH', 'unreachable'],
  ['EADDRNOTAVAIL', 'unreachable'],
  ['ENETDOWN', 'unreachable'],
  ['EHOSTDOWN', 'unreachable'],
  // These two codes mean that a local firewall rule or route blocked the connection.
  ['EACCES', 'unreachable'],
  ['EPERM', 'unreachable'],
  ['ETIMEDOUT', 'timeout'],
  ['ENOTFOUND', 'dns'],
  ['EAI_AGAIN', 'dns'],
  ['ECONNRESET', 'reset'],
  ['EPIPE', 'reset'],
]);

export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
}

/** Converts an error from node:net or node:tls. */
export function toFailure(error: unknown): Failure {
  if (error instanceof ConnectionError) return { kind: error.kind, message: error.message };
  const code = codeOf(error);
  const message = error instanceof Error && error.message !== '' ? error.message : code;
  // A different service is listening on the port.
  if (code.startsWith('ERR_SSL_') || code === 'EPROTO')
    return { kind: 'garbage', message: `not a valid TLS response (${code})` };
  return { kind: KIND_OF_CODE.get(code) ?? 'reset', message };
}

/**
 * Failure kinds, most relevant first. Failures that need operator action come before those that trying
 * another member can fix. `not-clustered` is last because it may come from a removed member while the real
 * members are down.
 */
const PRIORITY: readonly FailureKind[] = [
  'pin-mismatch',
  'untrusted',
  'forbidden',
  'lxd-error',
  'garbage',
  'not-implemented',
  'not-found',
  'other-member',
  'stale-view',
  'blocked',
  'timeout',
  'tls-timeout',
  'reset',
  'refused',
  'unreachable',
  'dns',
  'not-clustered',
];

/** Picks the failure to display when all attempts of a request failed. */
export function mostRelevantFailure(failures: readonly Failure[]): Failure {
  const rank = ({ kind }: Failure): number => {
    const index = PRIORITY.indexOf(kind);
    return index < 0 ? PRIORITY.length : index;
  };
  return (
    failures.toSorted((a, b) => rank(a) - rank(b))[0] ?? {
      kind: 'unreachable',
      message: 'no server is available',
    }
  );
}
