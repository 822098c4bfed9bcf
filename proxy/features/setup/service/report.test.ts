import { expect, test } from 'vitest';
import { pendingOptions } from './report.ts';

const running = { listen: { host: '::1', port: 8484 }, usesTls: false, fingerprint: null };

test.each([
  ['0:0::1', 8484, []],
  ['localhost', 0, []],
  ['::', 8484, ['listen']],
  ['::1', 443, ['listen']],
])('a service on [::1]:8484 configured for %s, port %i, must restart for %j', (host, port, expected) => {
  expect(pendingOptions(running, { listen: { host, port }, tls: null })).toEqual(expected);
});

test('removing tls requires a restart', () => {
  expect(pendingOptions({ ...running, usesTls: true }, { listen: running.listen, tls: null })).toEqual([
    'tls',
  ]);
});
