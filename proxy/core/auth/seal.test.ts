import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { CompactEncrypt, compactDecrypt } from 'jose';
import { describe, expect, it } from 'vitest';
import { unseal, seal } from './seal.ts';

const key = { id: 'k1', key: randomBytes(32) };
const other = { id: 'k2', key: randomBytes(32) };
const CLAIMS = { id: 'x', name: 'größe', at: 1 };

describe('a sealed value', () => {
  it('opens with its key among other keys', () => {
    expect(unseal(seal(CLAIMS, key), [other, key])).toEqual(CLAIMS);
    expect(seal(CLAIMS, key)).not.toBe(seal(CLAIMS, key));
  });

  it('interoperates with standard JWE', async () => {
    const { plaintext, protectedHeader } = await compactDecrypt(seal(CLAIMS, key), key.key);
    expect(JSON.parse(new TextDecoder().decode(plaintext))).toEqual(CLAIMS);
    expect(protectedHeader).toEqual({ alg: 'dir', enc: 'A256GCM', kid: 'k1' });
    const theirs = await new CompactEncrypt(new TextEncoder().encode(JSON.stringify(CLAIMS)))
      .setProtectedHeader({ alg: 'dir', enc: 'A256GCM', kid: 'k1' })
      .encrypt(key.key);
    expect(unseal(theirs, [key])).toEqual(CLAIMS);
  });

  it('is rejected with a missing key or a different key of the same ID', () => {
    expect(unseal(seal(CLAIMS, key), [other])).toBeUndefined();
    expect(unseal(seal(CLAIMS, key), [])).toBeUndefined();
    expect(unseal(seal(CLAIMS, key), [{ ...other, id: 'k1' }])).toBeUndefined();
  });

  it('does not expose its plaintext', () => {
    const [, ...rest] = seal({ name: 'anastasia' }, key).split('.');
    expect(rest.map((part) => Buffer.from(part, 'base64url').toString('latin1')).join()).not.toContain(
      'anas',
    );
  });

  it('never unseals to different claims when modified', async () => {
    const sealed = seal(CLAIMS, key);
    await fc.assert(
      fc.property(fc.nat(sealed.length - 1), fc.constantFrom('A', 'b', '9', '_', '.', '='), (at, letter) => {
        fc.pre(sealed[at] !== letter);
        const changed = sealed.slice(0, at) + letter + sealed.slice(at + 1);
        const opened = unseal(changed, [key]);
        // The last base64url character of a part has unused bits, so changing it may have no effect.
        if (opened !== undefined) expect(opened).toEqual(CLAIMS);
      }),
      { numRuns: 2000 },
    );
  });

  it('is rejected if truncated or given a shorter tag', () => {
    const sealed = seal(CLAIMS, key);
    for (let length = 0; length < sealed.length - 1; length += 1)
      expect(unseal(sealed.slice(0, length), [key])).toBeUndefined();
    const [header, , iv, text, tag = ''] = sealed.split('.');
    const short = Buffer.from(tag, 'base64url').subarray(0, 4).toString('base64url');
    expect(unseal([header, '', iv, text, short].join('.'), [key])).toBeUndefined();
  });

  it.each(['none', 'A128KW', 'RSA-OAEP'])('is rejected with another algorithm: %s', (alg) => {
    const [, ...rest] = seal(CLAIMS, key).split('.');
    const header = Buffer.from(JSON.stringify({ alg, enc: 'A256GCM', kid: 'k1' })).toString('base64url');
    expect(unseal([header, ...rest].join('.'), [key])).toBeUndefined();
  });

  it('is never parsed from arbitrary text', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        expect(unseal(text, [key])).toBeUndefined();
      }),
    );
    expect(unseal('a.'.repeat(100_000), [key])).toBeUndefined();
  });
});
