import { expect, it } from 'vitest';
import { hidesGuestReboots } from './server-behavior.ts';

it.each([
  ['lxd', '6.9', 'container', true],
  ['lxd', '5.21.7', 'virtual-machine', true],
  ['incus', '6.0.1', 'virtual-machine', true],
  ['incus', '6.4', 'virtual-machine', true],
  ['incus', '6.0.1', 'container', false],
  ['incus', '6.0.2', 'virtual-machine', false],
  ['incus', '6.5', 'virtual-machine', false],
  ['incus', '7.0.2', 'virtual-machine', false],
] as const)(
  '%s %s reports the reboot of a %s as a shutdown: %s',
  (product, serverVersion, type, expected) => {
    expect(hidesGuestReboots({ product, serverVersion }, type)).toBe(expected);
  },
);
