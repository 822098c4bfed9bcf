/** Creates password hashes with the lowest accepted cost, for tests with many login attempts. */

import { scryptSync } from 'node:crypto';

const SALT = Buffer.from('salt of the tests');

/** Verification takes a few milliseconds, multiplied by `r`. */
export function cheapHash(password: string, { salt = SALT, r = 1 } = {}): string {
  const hash = scryptSync(password.normalize('NFC'), salt, 32, { N: 2 ** 14, r, p: 1, maxmem: 2 ** 28 });
  const text = [salt, hash].map((bytes) => bytes.toString('base64').replace(/=+$/, ''));
  return `$scrypt$ln=14,r=${r},p=1$${text.join('$')}`;
}
