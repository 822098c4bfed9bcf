// Must be imported before @peculiar/x509, which throws without it.

import 'reflect-metadata';
import {
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  type Extension,
  SubjectAlternativeNameExtension,
} from '@peculiar/x509';
import { P256, createCertificate } from '#core/util/self-signed.ts';

const KEYS = {
  'P-256': P256,
  'P-521': { ...P256, namedCurve: 'P-521' },
  Ed25519: { ...P256, name: 'Ed25519' },
};
type Kind = {
  key?: keyof typeof KEYS;
  /** The extended key usage. Omitted by default. */
  only?: keyof typeof ExtendedKeyUsage;
  also?: readonly Extension[];
};

/** A test certificate and its key, in PEM format. */
export type Pair = { cert: string; key: string; fingerprint: string };

/** Creates a self-signed certificate, like LXD's. `names` become DNS subject alternative names. */
export async function makePair(
  commonName: string,
  notBefore: Date,
  notAfter: Date,
  names: readonly string[] = [],
  { key = 'P-256', only, also = [] }: Kind = {},
): Promise<Pair> {
  const { certPem, keyPem, fingerprint } = await createCertificate({
    commonName,
    notBefore,
    notAfter,
    algorithm: KEYS[key],
    extensions: [
      ...(names.length === 0
        ? []
        : [new SubjectAlternativeNameExtension(names.map((value) => ({ type: 'dns' as const, value })))]),
      ...(only === undefined ? [] : [new ExtendedKeyUsageExtension([ExtendedKeyUsage[only]])]),
      ...also,
    ],
  });
  return { cert: certPem, key: keyPem, fingerprint };
}
