import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { resolveTimeZone } from './time-zone.ts';

it('validates time zone names', () => {
  const zones = ['UTC', 'Europe/Berlin', 'Asia/Kolkata', '+02:00'];
  expect(zones.map(resolveTimeZone)).toEqual(zones);
  expect(['', 'Mars/Olympus', 'Europe', '../etc', '__proto__'].map(resolveTimeZone)).toEqual(
    Array(5).fill(null),
  );
});

it.each(['Etc/Unknown', 'Factory', 'undefined'])(
  'falls back to UTC for the unknown browser time zone %s',
  (name) => {
    expect(resolveTimeZone(name)).toBe('UTC');
  },
);

it.each([
  ['Asia/Tokyo', 'Asia/Tokyo'],
  ['Mars/Olympus', 'UTC'],
  ['', 'UTC'],
])('reads TZ=%s as the host time zone %s', (TZ, zone) => {
  // A separate process is needed, because a worker thread cannot change its time zone.
  const module = JSON.stringify(new URL('time-zone.ts', import.meta.url));
  const script = `import(${module}).then(({ hostTimeZone }) => process.stdout.write(hostTimeZone()))`;
  expect(execFileSync(process.execPath, ['-e', script], { env: { TZ }, encoding: 'utf8' })).toBe(zone);
});
