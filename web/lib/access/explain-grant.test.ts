import { expect, test } from 'vitest';
import type { Grant } from '~wire/grant.ts';
import { explainGrant } from './explain-grant.ts';

const older = { product: 'lxd' } as const;
const newer = { product: 'lxd', hasIdentities: true } as const;

test.each([
  ['restricted', [], 'read-only access to the cluster'],
  ['restricted', ['default'], 'can modify their instances'],
  ['unrestricted', [], 'can change anything'],
  ['identity', [], 'the permissions of its groups'],
] satisfies [Grant['kind'], string[], string][])(
  'explains a grant of kind %s with projects %j as: %s',
  (kind, projects, words) => {
    expect(explainGrant({ kind, projects, groups: [] }, older, 'rollcall')).toContain(words);
  },
);

test('recommends only a view-only identity if the server supports identities', () => {
  for (const kind of ['restricted', 'unrestricted'] as const) {
    const words = explainGrant({ kind, projects: [], groups: [] }, newer, 'rollcall');
    expect(words).toMatch(/A view-only identity has full read access and no write access\.$/);
    expect(explainGrant({ kind, projects: [], groups: [] }, older, 'rollcall')).not.toContain('identity');
  }
});

test('describes a missing grant as unknown', () => {
  expect(explainGrant(null, older, 'rollcall')).toContain('unknown');
});
