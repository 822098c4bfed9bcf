import { expect, it } from 'vitest';
import { OIDC_DEFAULTS, type OidcSettings } from './settings.ts';
import { hasRequiredClaims, mergeClaims, userFromClaims } from './user.ts';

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
  ['groups is a distributed claim', { _claim_names: { groups: 'src1' } }, /omitted groups.*rolesClaim/],
  ['only hasgroups is sent', { hasgroups: true }, /omitted groups/],
  ['no group maps to a role', { groups: ['staff'] }, /^no value of groups/],
  ['the claim has another name', { roles: ['ops'] }, /sent no groups claim, only sub, roles$/],
])('explains a missing role when %s', (_what, claims, reason) => {
  expect(reasonOf(claims)).toMatch(reason);
});

const EMAIL = 'ana@example.org';
const BY_EMAIL = {
  ...SETTINGS,
  nameClaim: 'email',
  rolesClaim: 'email',
  roles: { operator: [EMAIL], viewer: [] },
};

it.each([{ email_verified: true }, { email_verified: 'true' }, { xms_edov: true }])(
  'uses the email address as name and role with %j',
  (flags) => {
    expect(userFromClaims({ sub: '7', email: EMAIL, ...flags }, BY_EMAIL)).toEqual({
      ok: true,
      value: { name: EMAIL, role: 'operator' },
    });
  },
);

it.each([
  {},
  { email_verified: false },
  { email_verified: 'false' },
  { email_verified: false, xms_edov: true },
])('ignores the email address with %j', (flags) => {
  const claims = { sub: '7', email: EMAIL, ...flags };
  expect(hasRequiredClaims(claims, BY_EMAIL)).toBe(false);
  expect(userFromClaims(claims, BY_EMAIL)).toMatchObject({
    error: { problem: 'no-role', name: '7', reason: expect.stringContaining('email_verified') },
  });
});

it('accepts the verification from UserInfo only for the address in UserInfo', () => {
  const withUserInfo = (email: string) =>
    userFromClaims(
      mergeClaims({ sub: '7', email: EMAIL }, { sub: '7', email, email_verified: true }, BY_EMAIL),
      BY_EMAIL,
    );
  expect(withUserInfo(EMAIL)).toMatchObject({ value: { role: 'operator' } });
  expect(withUserInfo('ben@example.org')).toMatchObject({ error: { problem: 'no-role' } });
});

it('gives no explanation for a user with a role', () => {
  expect(reasonOf({ groups: ['ops'], _claim_names: { other: 'src1' } })).toBeNull();
});
