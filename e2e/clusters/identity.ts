import { X509Certificate } from 'node:crypto';
import * as certificates from '#core/util/self-signed.ts';
import type { Identity } from './cluster.ts';

/**
 * Creates a self-signed client certificate like `lxc remote` does: EC P-384, valid for ten years from
 * yesterday.
 */
export const makeIdentity = (commonName: string): Promise<Identity> =>
  certificates.selfSigned({ commonName, usage: 'client', fromMs: Date.now(), years: 10 });

/** The LXD fingerprint: SHA-256 of the certificate's DER, in lowercase hex. */
export const fingerprintOf = (certPem: string): string =>
  certificates.fingerprintOf(new X509Certificate(certPem));
