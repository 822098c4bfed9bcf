import { expect, test } from 'vitest';
import { redemptionOf } from './redeem.ts';

const token = { text: 'TOKEN', clientName: 'rollcall', fingerprint: '', origins: [], forIdentity: false };
const forIdentity = { ...token, forIdentity: true };

test.each([
  [
    'sends the token as password to LXD 5.0',
    token,
    [],
    '/1.0/certificates',
    { type: 'client', password: 'TOKEN' },
  ],
  [
    'sends trust_token to LXD 5.21 and later',
    token,
    ['explicit_trust_token'],
    '/1.0/certificates',
    { type: 'client', trust_token: 'TOKEN' },
  ],
  [
    'sends trust_token to Incus without explicit_trust_token',
    token,
    ['certificate_description'],
    '/1.0/certificates',
    { type: 'client', trust_token: 'TOKEN' },
  ],
  [
    'sends an identity token to the TLS identities endpoint',
    forIdentity,
    ['explicit_trust_token', 'access_management_tls'],
    '/1.0/auth/identities/tls',
    { trust_token: 'TOKEN' },
  ],
  [
    'falls back to the certificates endpoint without TLS identities',
    forIdentity,
    ['explicit_trust_token'],
    '/1.0/certificates',
    { type: 'client', trust_token: 'TOKEN' },
  ],
] as const)('%s', (_, given, extensions, path, body) => {
  expect(redemptionOf({ ...given, origins: [] }, extensions)).toEqual({ path, body });
});
