import { expect, it } from 'vitest';
import { reduceSettings } from '#core/lxd/read/instance-settings.ts';
import { differencesOf } from './differences.ts';

it('lists devices, limits and profiles before other keys, and hidden values last', () => {
  const config = { 'boot.autostart': 'true', 'environment.A': 'a', 'limits.processes': '12' };
  const devices = { data: { type: 'disk', path: '/data' } };
  const later = reduceSettings({ profiles: ['web'], expanded_config: config, expanded_devices: devices });
  expect(differencesOf({}, later).map(({ key }) => key)).toEqual([
    'disk data',
    'limits.processes',
    'profiles',
    'boot.autostart',
    'environment.A',
  ]);
});
