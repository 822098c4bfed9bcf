import { expect, it } from 'vitest';
import { findManual, withManualPaths } from './manual.ts';

it.each([
  ['a checkout', '/src/rollcall', '/src/rollcall/docs', 'docs'],
  ['an npm package or archive', '/opt/rollcall', '/opt/rollcall/docs', '/opt/rollcall/docs'],
  ['the Debian package', '/usr/lib/rollcall', '/usr/share/doc/rollcall/docs', '/usr/share/doc/rollcall/docs'],
  ['a system without documentation', '/usr/lib/rollcall', '/nowhere', null],
])('finds the manual of %s', (_, root, installed, expected) => {
  expect(findManual(root, '/src/rollcall', (path) => path === `${installed}/setup.md`)).toBe(expected);
});

it.each([
  [{ directory: '/opt/$&', isInContainer: false }, 'See /opt/$&/setup.md (#options).'],
  [{ directory: '/opt', isInContainer: true }, 'See /opt/setup.md in the container (#options).'],
  [{ directory: null, isInContainer: false }, 'See /docs/setup#options in the dashboard.'],
])('names a page for %j', (manual, expected) => {
  expect(withManualPaths('See docs/setup.md#options.', String, manual)).toBe(expected);
});

it('leaves other paths unchanged', () => {
  const text = '/srv/docs/setup.md and my-docs/setup.md';
  expect(withManualPaths(text, String, { directory: '/opt', isInContainer: false })).toBe(text);
});
