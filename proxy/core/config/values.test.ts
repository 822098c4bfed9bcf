import { expect, test } from 'vitest';
import { exactlyOneOf, oneOf, parseClusterName } from './values.ts';

test.each(['Lab 🧑‍🔬', '🏴󠁧󠁢󠁳󠁣󠁴󠁿 Edinburgh', '🏠', '🏠'.repeat(63)])('accepts the cluster name %s', (name) => {
  expect(parseClusterName(name)).toEqual({ ok: true, value: name });
});

test('names an invisible character as the reason to reject a cluster name', () => {
  expect(parseClusterName('lab\u202E')).toMatchObject({
    ok: false,
    remedy: expect.stringContaining('invisible'),
  });
});

test('accepts a fixed value in any letter case, but not a name that a user has chosen', () => {
  expect(oneOf(['email'], 'not a channel type')('EMAIL')).toEqual({ ok: true, value: 'email' });
  expect(exactlyOneOf(['prod'], 'not a configured cluster')('PROD')).toMatchObject({ ok: false });
});
