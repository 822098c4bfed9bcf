import { X509Certificate } from 'node:crypto';
import { toFingerprint } from '#core/config/certificates.ts';
import type { CertifiedKey } from '#core/util/self-signed.ts';

/** Returns the SHA-256 fingerprint in LXD's format: 64 lowercase hex digits. */
export const fingerprintOf = (certPem: string): string => toFingerprint(new X509Certificate(certPem));

const ORGANIZATION = 'Rollcall';

/** Whether `makeClientPair` created the certificate. */
export function isCreatedByRollcall(certPem: string): boolean {
  try {
    return new X509Certificate(certPem).issuer.split('\n').includes(`O=${ORGANIZATION}`);
  } catch {
    return false;
  }
}

/**
 * Creates a client certificate. `name` is its common name, which is visible in the cluster's trust store. It
 * is valid for 10 years, like the certificates of the LXD and Incus clients, so an unattended display does
 * not fail because of a missed renewal.
 */
export async function makeClientPair(name: string, nowMs: number): Promise<CertifiedKey> {
  // Loaded lazily because the certificate library is large.
  const { selfSigned } = await import('#core/util/self-signed.ts');
  return selfSigned({
    commonName: name,
    organization: ORGANIZATION,
    usage: 'client',
    fromMs: nowMs,
    years: 10,
  });
}
