import { expect, it } from 'vitest';
import { isAtLeast } from './is-at-least.ts';

it.each([
  ['6.10', '6.9', true],
  ['6.9', '6.10', false],
  ['7.0', '7', true],
  ['6.0.6', '6.1', false],
  ['5.21.4 LTS', '5.21.4', true],
  ['unknown', '5', false],
  ['', '5', false],
])('%j is at least %s: %s', (version, minimum, expected) => {
  expect(isAtLeast(version, minimum)).toBe(expected);
});
