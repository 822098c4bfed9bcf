/** A client stub that implements only `get`. */

import type { LxdClient } from '../client.ts';

export const onlyGets = (get: LxdClient['get']): LxdClient => ({
  get,
  send: () => {
    throw new Error('nothing is sent here');
  },
  openEvents: () => {
    throw new Error('nobody listens here');
  },
  serverCertPem: () => null,
  serverNotAfterMs: () => null,
  pin: () => '',
  clientFingerprint: () => '',
  pinMismatches: () => new Map(),
  fetchFingerprint: async () => null,
  fetchVerifiedFingerprint: async () => null,
  use: () => {},
  requests: () => new Map(),
  close: async () => {},
});
