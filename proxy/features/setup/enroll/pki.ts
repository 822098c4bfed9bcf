/**
 * A cluster in PKI mode (`server.ca`) trusts only client certificates signed by its CA, and enrollment creates self-signed ones.
 * The API does not report the mode. Incus 6.0.4 and 7.0.2 accept the token but still do not trust the certificate, while LXD
 * 5.0.2 trusts it.
 */

import { X509Certificate } from 'node:crypto';
import type { Failure } from '#core/wire/snapshot.ts';

export const PKI_HINT =
  'if the cluster is in PKI mode (server.ca), it trusts only client certificates signed by its CA: see "PKI mode" in docs/enrollment.md';

/**
 * Adds the PKI hint to `remedy` if the cluster accepted the new certificate but does not trust it. PKI mode
 * causes no other kind of failure.
 */
export const remedyAfterAcceptance = ({ kind }: Failure, remedy: string): string =>
  kind === 'untrusted' ? `${remedy}; ${PKI_HINT}` : remedy;

export function isSignedByCa(certPem: string): boolean {
  const certificate = new X509Certificate(certPem);
  return !certificate.verify(certificate.publicKey);
}
