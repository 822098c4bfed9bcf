import { expect, it } from 'vitest';
import { hidesGuestReboots } from './server-behavior.ts';

it.each([
  ['lxd', '6.9', true],
  ['lxd', '5.21.7', true],
  ['incus', '6.0.1', true],
  ['incus', '6.4', true],
  ['incus', '6.0.2', false],
  ['incus', '6.5', false],
  ['incus', '7.0.2', false],
] as const)('%s %s reports the reboot of a VM as a shutdown: %s', (product, serverVersion, expected) => {
  expect(hidesGuestReboots({ product, serverVersion })).toBe(expected);
});
