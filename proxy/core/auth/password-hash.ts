/** Password hashes use scrypt (RFC 7914) in PHC string format: `$scrypt$ln=17,r=8,p=1$SALT$HASH`. */

import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { type Result, err, ok } from '../util/result.ts';

/**
 * The scrypt parameters that OWASP recommends (2023). Each hash takes 128 MiB and a few hundred milliseconds.
 */
const COST = { log2N: 17, r: 8, p: 1 } as const;
const SALT_BYTES = 16;
const HASH_BYTES = 32;
/** Bounds on configured hashes, so that they are neither too expensive to verify nor too easy to crack. */
const MAX_MEMORY_BYTES = 256 * 2 ** 20;
const MIN_LOG2_N = 14;

export type PasswordHash = { log2N: number; r: number; p: number; salt: Buffer; hash: Buffer };

const PHC = /^\$scrypt\$ln=(\d{1,2}),r=(\d{1,2}),p=(\d)\$([A-Za-z0-9+/]{11,86})\$([A-Za-z0-9+/]{22,86})$/;

/** Returns a hash that matches no password and costs as much to verify as the most expensive of `hashes`. */
export function decoyOf(hashes: readonly PasswordHash[]): PasswordHash {
  const [costliest = { ...COST, salt: Buffer.alloc(SALT_BYTES) }] = hashes.toSorted(
    (one, other) => memoryOf(other) * other.p - memoryOf(one) * one.p,
  );
  return { ...costliest, hash: randomBytes(HASH_BYTES) };
}

/** Returns null if the string is malformed or its cost is out of bounds. */
export function parsePasswordHash(text: string): PasswordHash | null {
  const [, log2N, r, p, salt = '', hash = ''] = PHC.exec(text) ?? [];
  const cost = { log2N: Number(log2N), r: Number(r), p: Number(p) };
  const fits = cost.log2N >= MIN_LOG2_N && cost.r > 0 && cost.p > 0 && memoryOf(cost) <= MAX_MEMORY_BYTES;
  if (!fits) return null;
  return { ...cost, salt: Buffer.from(salt, 'base64'), hash: Buffer.from(hash, 'base64') };
}

const memoryOf = ({ log2N, r }: Pick<PasswordHash, 'log2N' | 'r'>): number => 128 * r * 2 ** log2N;

export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(SALT_BYTES);
  const hash = await derive(password, { ...COST, salt }, HASH_BYTES);
  const { log2N, r, p } = COST;
  return `$scrypt$ln=${log2N},r=${r},p=${p}$${unpadded(salt)}$${unpadded(hash)}`;
}

const unpadded = (bytes: Buffer): string => bytes.toString('base64').replace(/=+$/, '');

function derive(
  password: string,
  { salt, ...cost }: Omit<PasswordHash, 'hash'>,
  length: number,
): Promise<Buffer> {
  const options = { N: 2 ** cost.log2N, r: cost.r, p: cost.p, maxmem: memoryOf(cost) + 2 ** 20 };
  return new Promise((resolve, reject) => {
    // Normalize the password, because the same characters can have several Unicode representations.
    scrypt(password.normalize('NFC'), salt, length, options, (error, key) => {
      if (error === null) resolve(key);
      else reject(error);
    });
  });
}

export type Verifier = {
  /** Compares in constant time. Fails with `busy` if the queue is full. */
  verify(password: string, expected: PasswordHash): Promise<Result<boolean, 'busy'>>;
};

/** Verifies one password at a time, because each attempt uses a worker thread and 128 MiB. */
export function createVerifier({ maxWaiting }: { maxWaiting: number }): Verifier {
  let waiting = 0;
  let last: Promise<unknown> = Promise.resolve();
  return {
    async verify(password, { hash, ...cost }) {
      if (waiting > maxWaiting) return err('busy');
      waiting += 1;
      const tried = last.then(() => derive(password, cost, hash.length));
      last = tried.catch(() => {});
      try {
        return ok(timingSafeEqual(await tried, hash));
      } finally {
        waiting -= 1;
      }
    },
  };
}
