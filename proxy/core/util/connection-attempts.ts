/**
 * Node.js connects to the addresses of a name one after another, and abandons each attempt but the last after
 * 250 ms. A more distant server is then unreachable if its last address has no route, as IPv6 addresses have
 * on a host with a default `lxdbr0`.
 */

import { setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net';

/** Allows for a satellite link and one lost packet. */
const ATTEMPT_TIMEOUT_MS = 2000;

/** Call this once in every thread that opens connections. */
export const allowDistantServers = (): void => setDefaultAutoSelectFamilyAttemptTimeout(ATTEMPT_TIMEOUT_MS);

/** For a connection with a short timeout: leaves half of it for the next address, if the first is silent. */
export const attemptTimeoutWithin = (timeoutMs: number): number =>
  Math.min(ATTEMPT_TIMEOUT_MS, Math.ceil(timeoutMs / 2));
