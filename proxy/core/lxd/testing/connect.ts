/** Creates clients that are closed when their test ends. */

import { onTestFinished } from 'vitest';
import { type LxdClient, createLxdClient } from '../client.ts';
import type { PinnedIdentity } from '../pinned-connector.ts';

type Simulated = { viewer: { certPem: string; keyPem: string }; serverFingerprint: string };

/** Returns the simulator's viewer certificate and pin. */
export const identityFor = ({ viewer, serverFingerprint }: Simulated): PinnedIdentity => ({
  clientCertPem: viewer.certPem,
  clientKeyPem: viewer.keyPem,
  serverFingerprint,
});

/** Concurrent tests must pass the `onTestFinished` of their own context as `atEnd`. */
export function connectAs(
  identity: PinnedIdentity,
  atEnd: typeof onTestFinished = onTestFinished,
): LxdClient {
  const client = createLxdClient(identity);
  atEnd(() => client.close());
  return client;
}
