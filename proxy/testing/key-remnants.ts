/** Detects a private key, or a fragment of one, in output. */

import { createPrivateKey } from 'node:crypto';

/** The minimum fragment length. Shorter fragments are not considered a leak. */
const WINDOW_BYTES = 24;
const AROUND = 4;

/**
 * Searches for any 24 consecutive bytes of the key in raw, hex or base64 form, at any alignment. Line breaks
 * are ignored, including escaped ones in JSON. The finder returns the first match or null.
 */
export function remnantFinder(pem: string): (output: Buffer | string) => string | null {
  const der = secretPartOf(pem);
  const hex = der.toString('hex');
  const forms = [
    windowsOf([der.toString('latin1')], WINDOW_BYTES),
    windowsOf([hex, hex.toUpperCase(), hex.replaceAll(/..(?!$)/g, '$&:')], WINDOW_BYTES * 2),
    // The first base64 characters at each alignment depend on the preceding bytes.
    windowsOf(
      [0, 1, 2].map((skipped) => der.subarray(skipped).toString('base64').replace(/=+$/, '')),
      WINDOW_BYTES,
    ),
  ];
  return (output) => {
    const text = typeof output === 'string' ? output : output.toString('latin1');
    const joined = text.replaceAll(/\\[rn]|[\r\n\s]/g, '');
    for (const { size, windows } of forms) {
      for (const each of [text, joined]) {
        for (let at = 0; at + size <= each.length; at += 1) {
          const window = each.slice(at, at + size);
          if (windows.has(window)) return window;
        }
      }
    }
    return null;
  };
}

/**
 * Returns the private part of an EC key. The key type and public key are in the certificate and are not
 * secret.
 */
function secretPartOf(pem: string): Buffer {
  const key = createPrivateKey(pem);
  const der = key.export({ format: 'der', type: 'pkcs8' });
  const scalar = Buffer.from(key.export({ format: 'jwk' }).d ?? '', 'base64url');
  const at = der.indexOf(scalar);
  if (scalar.length === 0 || at < 0) throw new Error('expected an EC key');
  return der.subarray(at - AROUND, at + scalar.length + AROUND);
}

function windowsOf(texts: readonly string[], size: number): { size: number; windows: ReadonlySet<string> } {
  const windows = new Set<string>();
  for (const text of texts)
    for (let at = 0; at + size <= text.length; at += 1) windows.add(text.slice(at, at + size));
  return { size, windows };
}
