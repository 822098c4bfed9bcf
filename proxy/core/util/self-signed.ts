/** Creates self-signed certificates like those of LXD and Incus daemons and clients. */

import 'reflect-metadata';
import { X509Certificate, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import {
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  type Extension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
  cryptoProvider,
} from '@peculiar/x509';

cryptoProvider.set(webcrypto);

export const P384 = { name: 'ECDSA', namedCurve: 'P-384', hash: 'SHA-384' };
export const P256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const DAY_MS = 86_400_000;

export type CertifiedKey = {
  certPem: string;
  /** PKCS#8, without a passphrase. */
  keyPem: string;
  /** SHA-256 of the certificate's DER, lower-case hex. */
  fingerprint: string;
};

/** The fingerprint as LXD writes it: SHA-256 of the DER, lower-case hex without colons. */
export const fingerprintOf = (certificate: X509Certificate): string =>
  certificate.fingerprint256.replaceAll(':', '').toLowerCase();

type CertificateFields = {
  commonName: string;
  organization?: string;
  notBefore: Date;
  notAfter: Date;
  extensions?: readonly Extension[];
  /** Key algorithm. Defaults to EC P-384. */
  algorithm?: typeof P384;
};

/** Generates a key and a self-signed certificate for it. */
export async function createCertificate({
  commonName,
  organization,
  extensions = [],
  algorithm = P384,
  ...valid
}: CertificateFields): Promise<CertifiedKey> {
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const certificate = await X509CertificateGenerator.createSelfSigned({
    // RFC 5280 requires a positive serial number.
    serialNumber: `1${Buffer.from(webcrypto.getRandomValues(new Uint8Array(15))).toString('hex')}`,
    name: [...(organization === undefined ? [] : [{ O: [organization] }]), { CN: [commonName] }],
    ...valid,
    keys,
    signingAlgorithm: algorithm,
    extensions: [...extensions],
  });
  const key = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey)).toString('base64');
  const lines = key.match(/.{1,64}/g) ?? [];
  const certPem = `${certificate.toString('pem')}\n`;
  return {
    certPem,
    keyPem: ['-----BEGIN PRIVATE KEY-----', ...lines, '-----END PRIVATE KEY-----', ''].join('\n'),
    fingerprint: fingerprintOf(new X509Certificate(certPem)),
  };
}

type SelfSignedOptions = Pick<CertificateFields, 'commonName' | 'organization' | 'algorithm'> & {
  usage: 'server' | 'client';
  fromMs: number;
  years: number;
  /** The host names and IP addresses of a server certificate. */
  hosts?: readonly string[];
};

/**
 * Creates a certificate like those that the daemons and their clients generate. A real server certificate
 * never contains the member's address, so 127.0.0.1 is omitted to make host name checks fail here too.
 */
export function selfSigned({
  usage,
  fromMs,
  years,
  hosts = ['sim', '::1'],
  ...named
}: SelfSignedOptions): Promise<CertifiedKey> {
  const names = new SubjectAlternativeNameExtension(
    hosts.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value })),
  );
  const purpose = usage === 'server' ? ExtendedKeyUsage.serverAuth : ExtendedKeyUsage.clientAuth;
  return createCertificate({
    ...named,
    // Backdated, because server clocks may be behind.
    notBefore: new Date(fromMs - DAY_MS),
    notAfter: new Date(fromMs + years * 365 * DAY_MS),
    extensions: [
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyEncipherment, true),
      new ExtendedKeyUsageExtension([purpose]),
      new BasicConstraintsExtension(false, undefined, true),
      ...(usage === 'server' ? [names] : []),
    ],
  });
}
