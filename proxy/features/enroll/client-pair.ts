/** The certificate by which a cluster knows Rollcall. */
import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '../../config/certificates.ts';
import type { CertifiedKey } from '../../self-signed.ts';

/** SHA-256 of a certificate, as LXD writes it: 64 lower-case hexadecimal digits. */
export const fingerprintOf = (certPem: string): string => toFingerprint(new X509Certificate(certPem));

/**
 * `name` stands in the certificate as its common name, for whoever reads the cluster's trust store. It is valid for as long as
 * those of the products' own clients: a wall must not go dark because nobody remembered a date.
 */
export async function makeClientPair(name: string, nowMs: number): Promise<CertifiedKey> {
  // What makes certificates is large, and of use only here.
  const { selfSigned } = await import('../../self-signed.ts');
  return selfSigned({
    commonName: name,
    organization: 'Rollcall',
    usage: 'client',
    fromMs: nowMs,
    years: 10,
  });
}
