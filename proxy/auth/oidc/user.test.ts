import { expect, it } from 'vitest';
import { userFromClaims } from './user.ts';
import { OIDC_DEFAULTS, type OidcSettings } from './settings.ts';

const SETTINGS: OidcSettings = {
  ...OIDC_DEFAULTS,
  issuer: 'https://login.example.org',
  clientId: 'rollcall',
  clientSecret: null,
  roles: { operator: ['ops'], viewer: [] },
  redirectUri: 'https://rollcall.example.org/api/login/oidc/callback',
};
const reasonOf = (claims: Record<string, unknown>): string | null => {
  const person = userFromClaims({ sub: 'ana', ...claims }, SETTINGS);
  return person.ok ? null : person.error.reason;
};

it.each([
  ['the groups are elsewhere', { _claim_names: { groups: 'src1' } }, /omitted groups.*rolesClaim/],
  ['there are only said to be some', { hasgroups: true }, /omitted groups/],
  ['none of them has a role', { groups: ['staff'] }, /^no value of groups/],
  ['they have another name', { roles: ['ops'] }, /sent no groups claim, only sub, roles$/],
])('says why somebody has no role where %s', (_what, claims, reason) => {
  expect(reasonOf(claims)).toMatch(reason);
});

it('has nothing to say of somebody with a role', () => {
  expect(reasonOf({ groups: ['ops'], _claim_names: { other: 'src1' } })).toBeNull();
});
