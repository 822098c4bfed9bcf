import { expect, test } from 'vitest';
import { remoteUrls } from './urls.ts';

const addresses = (...list: string[]) =>
  list.map((address) => ({ address, family: address.includes(':') ? 'IPv6' : 'IPv4' }) as const);
const interfaces = {
  lo: addresses('127.0.0.1', '::1'),
  incusbr0: addresses('10.7.0.1'),
  br0: addresses('fe80::1', '2001:db8::1', '192.0.2.1'),
};

test.each([
  ['127.0.0.1', null, []],
  ['127.0.0.1', 'https://example.org/rollcall', ['https://example.org/rollcall']],
  ['0.0.0.0', null, ['https://192.0.2.1:8484']],
  ['::', null, ['https://192.0.2.1:8484', 'https://[2001:db8::1]:8484']],
  ['10.7.0.1', null, ['https://10.7.0.1:8484']],
])('a server on %s with the public URL %s is reachable at %j', (host, publicUrl, expected) => {
  expect(remoteUrls({ listen: { host, port: 8484 }, publicUrl, usesTls: true }, interfaces)).toEqual(
    expected,
  );
});
