import { expect, it } from 'vitest';
import { err } from '#core/util/result.ts';
import { type RotationContext, findRotatedCertificate } from './certificate-rotation.ts';

const [PINNED, NEXT] = ['a'.repeat(64), 'b'.repeat(64)];
/** No earlier connection is still open. */
const client: RotationContext['client'] = {
  pin: () => PINNED,
  get: async () => err({ kind: 'pin-mismatch', message: 'another certificate' }),
  fetchVerifiedFingerprint: async () => null,
};
const presenting = (...fingerprints: string[]) =>
  new Map(fingerprints.map((fingerprint, index) => [`https://127.0.0.1:${index + 1}`, fingerprint]));
const found = { client, seen: presenting(NEXT, NEXT), announced: NEXT, authority: null };

it('accepts a certificate announced before the last connection closed', async () => {
  expect(await findRotatedCertificate(found)).toEqual({ fingerprint: NEXT, by: 'cluster' });
});

it.each([
  ['was not announced', { announced: null }],
  ['is not the one that was announced', { announced: 'c'.repeat(64) }],
  ['only some members present', { seen: presenting(NEXT, PINNED) }],
  ['no member presents', { seen: presenting() }],
])('rejects a certificate that %s', async (_which, differs) => {
  expect(await findRotatedCertificate({ ...found, ...differs })).toBeNull();
});
