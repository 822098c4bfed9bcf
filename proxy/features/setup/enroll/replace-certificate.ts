/** Replaces a trusted client certificate. Any client, even a restricted one, may replace its own. */

import { z } from 'zod';
import { createLxdClient } from '#core/lxd/client.ts';
import { parseEnvelope } from '#core/lxd/envelope.ts';
import type { PinnedIdentity } from '#core/lxd/pinned-connector.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { ENROLL_CLIENT_OPTIONS } from './discover.ts';

/** If `responded` is false, the server may or may not have replaced the certificate. */
export type ReplaceFailure = { responded: boolean; message: string };

type OldCertificate = { origin: string; fingerprint: string; isIdentity: boolean };

/**
 * After a successful response, all members trust the new certificate and reject the old one. Observed on LXD
 * 5.0.2 and Incus 6.0.4. For identities, see the LXD 6 source (lxd/identities.go@ac48e86).
 */
export async function replaceCertificate(
  old: PinnedIdentity,
  { clientCertPem }: PinnedIdentity,
  { origin, fingerprint, isIdentity }: OldCertificate,
): Promise<Result<null, ReplaceFailure>> {
  const [path, json] = isIdentity
    ? [`/1.0/auth/identities/tls/${fingerprint}`, { tls_certificate: clientCertPem }]
    : [`/1.0/certificates/${fingerprint}`, { certificate: clientCertPem }];
  await using client = createLxdClient(old, ENROLL_CLIENT_OPTIONS);
  const response = await client.send(origin, 'PATCH', path, json);
  if (!response.ok) return err({ responded: false, message: `${origin}: ${response.error.message}` });
  const { body, status } = response.value;
  const done = parseEnvelope(body.toString(), status, z.unknown(), `PATCH ${path}`);
  return done.ok ? ok(null) : err({ responded: true, message: done.error.message });
}
