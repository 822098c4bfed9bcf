import type { Failure, FailureKind } from '#core/wire/snapshot.ts';

export type ActionOutcome = { state: 'done' | 'failed' | 'unknown'; message: string | null };

export const DONE: ActionOutcome = { state: 'done', message: null };

/** Failures in which the request never reached the server. */
const NOT_DELIVERED: ReadonlySet<FailureKind> = new Set([
  'refused',
  'unreachable',
  'dns',
  'pin-mismatch',
  'tls-timeout',
]);
/** Failures in which the server may still have received and executed the request. */
const NO_RESPONSE: ReadonlySet<FailureKind> = new Set(['timeout', 'reset', 'garbage']);

export function outcomeOfFailure({ kind, message }: Failure): ActionOutcome {
  if (NO_RESPONSE.has(kind))
    return { state: 'unknown', message: `The server did not respond, so the result is unknown: ${message}` };
  return {
    state: 'failed',
    message: NOT_DELIVERED.has(kind) ? `The server is unreachable: ${message}` : message,
  };
}
