/** Creates test CAs and the certificates that they issue. */

import 'reflect-metadata';
import { X509Certificate, webcrypto } from 'node:crypto';
import {
  BasicConstraintsExtension,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
  cryptoProvider,
} from '@peculiar/x509';

cryptoProvider.set(webcrypto);

const EC = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const DAY_MS = 86_400_000;

export type Issued = { certPem: string; keyPem: string; fingerprint: string };
export type IssuingAuthority = {
  caPem: string;
  /** Issues a certificate for a host name. A negative `endsInDays` creates an expired one. */
  issue(name: string, endsInDays?: number): Promise<Issued>;
};

export async function makeAuthority(commonName: string): Promise<IssuingAuthority> {
  const ca = await webcrypto.subtle.generateKey(EC, true, ['sign', 'verify']);
  const valid = (days: number) => ({
    notBefore: new Date(Date.now() - 90 * DAY_MS),
    notAfter: new Date(Date.now() + days * DAY_MS),
  });
  const own = await X509CertificateGenerator.createSelfSigned({
    name: `CN=${commonName}`,
    ...valid(30),
    keys: ca,
    signingAlgorithm: EC,
    extensions: [new BasicConstraintsExtension(true, undefined, true)],
  });
  return {
    caPem: own.toString('pem'),
    async issue(name, endsInDays = 30) {
      const keys = await webcrypto.subtle.generateKey(EC, true, ['sign', 'verify']);
      const certificate = await X509CertificateGenerator.create({
        subject: `CN=${name}`,
        issuer: own.subject,
        ...valid(endsInDays),
        publicKey: keys.publicKey,
        signingKey: ca.privateKey,
        signingAlgorithm: EC,
        extensions: [new SubjectAlternativeNameExtension([{ type: 'dns', value: name }])],
      });
      const pkcs8 = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey));
      const certPem = certificate.toString('pem');
      return {
        certPem,
        keyPem: `-----BEGIN PRIVATE KEY-----\n${pkcs8.toString('base64')}\n-----END PRIVATE KEY-----\n`,
        fingerprint: new X509Certificate(certPem).fingerprint256.replaceAll(':', '').toLowerCase(),
      };
    },
  };
}
