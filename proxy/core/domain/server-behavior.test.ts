import { expect, it } from 'vitest';
import {
  canHeal,
  hasLostHealing,
  hidesGuestReboots,
  metricsMeasurePools,
  reportsStoredCephBytes,
} from './server-behavior.ts';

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

it.each([
  ['lxd', '5.0.9', false],
  ['lxd', '5.21.10', true],
  ['lxd', '6.9', true],
  ['lxd', '6.10.2', false],
  ['incus', '6.10', true],
] as const)('%s %s heals in a history without the extension: %s', (product, serverVersion, expected) => {
  expect(canHeal({ product, serverVersion })).toBe(expected);
});

it.each([
  ['6.10.2', true, false],
  ['6.9', false, true],
  ['5.0.9', false, false],
])('lets the extension decide whether LXD %s heals', (serverVersion, hasHealing, isLost) => {
  const server = { product: 'lxd', serverVersion, hasHealing } as const;
  expect([canHeal(server), hasLostHealing(server)]).toEqual([hasHealing, isLost]);
});

it.each([
  ['lxd', '5.21.10', false, false],
  ['lxd', '6.9', false, false],
  ['lxd', '6.10', true, false],
  ['lxd', '6.10.2', true, false],
  ['lxd', '7.3', true, false],
  ['lxd', null, false, false],
  ['incus', '7.0.10', false, false],
  ['incus', '7.2', false, false],
  ['incus', '7.3', false, true],
  ['incus', '7.10', false, true],
] as const)('knows how %s %s measures pools', (product, serverVersion, isStored, isInMetrics) => {
  const server = { product, serverVersion };
  expect([reportsStoredCephBytes(server), metricsMeasurePools(server)]).toEqual([isStored, isInMetrics]);
});
