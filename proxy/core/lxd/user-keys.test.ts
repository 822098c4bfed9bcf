import { expect, it } from 'vitest';
import { createUserKeys } from './user-keys.ts';

const CONFIG = { 'user.team': 'billing', 'user.token': 'hunter2', 'environment.KEY': 'abc' };
const keys = createUserKeys('a private key', ['user.team']);

it.each<[string[], boolean]>([
  [['user.team=billing'], true],
  [['user.team=billing', 'user.token=hunter2'], true],
  [['user.team=billing', 'user.token=hunter'], false],
  [['user.token=Hunter2'], false],
  [['user.token=hunter.'], false],
  [['user.token='], false],
  [['user.team=hunter2'], false],
  [['environment.KEY=abc'], false],
])('matches %j: %s', (terms, expected) => {
  expect(keys.matcher(terms)(keys.reduce(CONFIG))).toBe(expected);
});

it('keeps the values of visible keys only', () => {
  const reduced = keys.reduce(CONFIG);
  expect(reduced.userConfig).toEqual({ 'user.team': 'billing' });
  expect(JSON.stringify(reduced)).not.toMatch(/hunter2|user\.token/);
});

it('matches the digests of another proxy only if it has the same client key', () => {
  const matchWith = (pem: string) => createUserKeys(pem).matcher(['user.token=hunter2'])(keys.reduce(CONFIG));
  expect([matchWith('a private key\n'), matchWith('another key')]).toEqual([true, null]);
});

it('cannot tell for an instance whose keys were never read', () => {
  expect(keys.matcher(['user.team=billing'])({})).toBeNull();
});

it('limits what it keeps of an instance, and cannot tell for the omitted keys', () => {
  const many = Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [`user.k${index}`, 'v']));
  const reduced = keys.reduce({ 'user.team': 'x'.repeat(100_000), ...many });
  expect(JSON.stringify(reduced).length).toBeLessThan(2000);
  expect(['user.k0=v', 'user.k999=v'].map((term) => keys.matcher([term])(reduced))).toEqual([true, null]);
});
