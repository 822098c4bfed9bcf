/** Limits how many values a client can test with the `user.*` filter, because a match confirms a guessed secret. */

import { hash } from 'node:crypto';
import { MINUTE_MS } from '#core/domain/time.ts';

/** The filter sends a new value with every key press. This allows ten a second for the whole minute. */
export const MAX_VALUES_PER_MINUTE = 600;

/** Returns 0 if the client may use the terms, and otherwise the time to wait. Repeating a term is free. */
export type GuessLimit = (client: string, terms: readonly string[]) => number;

export function createGuessLimit(now: () => number): GuessLimit {
  const digestsByClient = new Map<string, Set<string>>();
  let startedAtMs = now();
  return (client, terms) => {
    const nowMs = now();
    // A clock that was set back must not extend the minute.
    if (nowMs < startedAtMs || nowMs >= startedAtMs + MINUTE_MS) {
      digestsByClient.clear();
      startedAtMs = nowMs;
    }
    // A term can be long, and can be a secret.
    const digests = new Set([
      ...(digestsByClient.get(client) ?? []),
      ...terms.map((term) => hash('sha256', term)),
    ]);
    if (digests.size > MAX_VALUES_PER_MINUTE) return startedAtMs + MINUTE_MS - nowMs;
    digestsByClient.set(client, digests);
    return 0;
  };
}
