/** Converts binary certificate and key files to PEM, so that the rest of Rollcall handles only text. */

import { X509Certificate, createPrivateKey } from 'node:crypto';

const SEQUENCE = 0x30;

/** Formats that Node.js cannot parse, identified by their first bytes. Certificate parsing reports them by label. */
const SIGNATURES = [
  // Version 3, followed by the PKCS #7 object identifier 1.2.840.113549.1.7.
  ['PKCS12', /^30(?:..){1,5}02010330(?:..){1,5}06092a864886f70d0107/],
  ['PKCS7', /^30(?:..){1,5}06092a864886f70d0107/],
  // An encryption scheme from PKCS #5 or PKCS #12.
  ['ENCRYPTED PRIVATE KEY', /^30(?:..){1,5}30(?:..){1,2}06..2a864886f70d01(?:05|0c)/],
] as const;

/** Returns null if `bytes` is not a known DER structure. */
export function derToPem(bytes: Buffer): string | null {
  if (bytes[0] !== SEQUENCE) return null;
  const start = bytes.toString('hex', 0, 32);
  const label = SIGNATURES.find(([, signature]) => signature.test(start))?.[0];
  if (label === undefined) return certificatesIn(bytes) ?? keyIn(bytes);
  return `-----BEGIN ${label}-----\n${bytes.toString('base64')}\n-----END ${label}-----\n`;
}

/** A chain is a concatenation of certificates. */
function certificatesIn(bytes: Buffer): string | null {
  let pem = '';
  try {
    for (let rest = bytes; rest[0] === SEQUENCE;) {
      const certificate = new X509Certificate(rest);
      // The constructor also accepts PEM, which may follow text that starts with "0".
      if (!certificate.raw.equals(rest.subarray(0, certificate.raw.length))) return null;
      pem += certificate.toString();
      rest = rest.subarray(certificate.raw.length);
    }
    return pem;
  } catch {
    return null;
  }
}

function keyIn(key: Buffer): string | null {
  for (const type of ['pkcs8', 'sec1', 'pkcs1'] as const) {
    try {
      return createPrivateKey({ key, format: 'der', type }).export({ format: 'pem', type: 'pkcs8' });
    } catch {
      // Try the next encoding.
    }
  }
  return null;
}
