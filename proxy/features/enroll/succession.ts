/** Replaces a trusted client certificate. Any client, even a restricted one, may replace its own. */
import { z } from 'zod';
import { parseEnvelope } from '../../lxd/envelope.ts';
import type { PinnedIdentity } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../result.ts';
import { createLxdClient } from '../../lxd/client.ts';
import { PATIENT } from './learn.ts';

/** If `responded` is false, the server may or may not have replaced the certificate. */
export type NotSucceeded = { answered: boolean; message: string };

type Predecessor = { origin: string; fingerprint: string; isIdentity: boolean };

/**
 * After a successful response, all members trust the new certificate and reject the old one. Observed on LXD
 * 5.0.2 and Incus 6.0.4. For identities, see the LXD 6 source (lxd/identities.go@ac48e86).
 */
export async function succeed(
  old: PinnedIdentity,
  { clientCertPem }: PinnedIdentity,
  { origin, fingerprint, isIdentity }: Predecessor,
): Promise<Result<null, NotSucceeded>> {
  const [path, json] = isIdentity
    ? [`/1.0/auth/identities/tls/${fingerprint}`, { tls_certificate: clientCertPem }]
    : [`/1.0/certificates/${fingerprint}`, { certificate: clientCertPem }];
  const client = createLxdClient(old, PATIENT);
  try {
    const answer = await client.send(origin, 'PATCH', path, json);
    if (!answer.ok) return err({ answered: false, message: `${origin}: ${answer.error.message}` });
    const { body, status } = answer.value;
    const done = parseEnvelope(body.toString(), status, z.unknown(), `PATCH ${path}`);
    return done.ok ? ok(null) : err({ answered: true, message: done.error.message });
  } finally {
    await client.close();
  }
}
