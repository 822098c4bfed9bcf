import { expect, test } from 'vitest';
import { expiryWarning, describeGrant } from './certificate-labels.ts';

test.each([
  [null, 'permissions unknown', false],
  [{ kind: 'restricted', projects: [], groups: [] }, 'restricted', false],
  [{ kind: 'restricted', projects: ['default', 'web'], groups: [] }, 'restricted to default, web', false],
  [{ kind: 'identity', projects: [], groups: ['viewers'] }, 'Group: viewers', false],
  [{ kind: 'identity', projects: [], groups: [] }, 'No group', false],
  [{ kind: 'unrestricted', projects: [], groups: [] }, 'unrestricted', true],
] as const)('labels the grant %j as %s', (grant, label, needsAttention) => {
  const given =
    grant === null ? null : { ...grant, projects: [...grant.projects], groups: [...grant.groups] };
  expect(describeGrant(given)).toEqual({ label, needsAttention });
});

const NOW_MS = Date.UTC(2026, 10, 26);
const DAY_MS = 86_400_000;
test.each([
  [null, null],
  [NOW_MS + 30 * DAY_MS + 1, null],
  [NOW_MS + 12 * DAY_MS, 'expires in 12 d'],
  [NOW_MS - 2 * DAY_MS, 'expired 2 d ago'],
])('describes an expiry at %s as %s', (endMs, told) => {
  expect(expiryWarning(endMs, NOW_MS)).toBe(told);
});
