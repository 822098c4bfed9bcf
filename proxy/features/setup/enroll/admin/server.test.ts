import { expect, it } from 'vitest';
import { ok } from '#core/util/result.ts';
import type { AdminClient } from './client.ts';
import { inspectServer } from './server.ts';

const inspect = (server: object, remote: AdminClient['remote'] = null): ReturnType<typeof inspectServer> =>
  inspectServer({
    name: 'incus',
    remote,
    runScript: () => Promise.resolve(ok('')),
    send: () => Promise.resolve(ok({ auth: 'trusted', environment: {}, ...server })),
  });

it.each([
  [':9443', false, ['127.0.0.1:9443']],
  ['[::]', false, ['127.0.0.1:8443']],
  ['0.0.0.0:8443', true, []],
  ['192.0.2.1:8443', false, []],
])(
  'prefers loopback only for a standalone wildcard address: %s',
  async (address, clustered, preferredAddresses) => {
    const server = {
      config: { 'core.https_address': address },
      environment: { server_clustered: clustered },
    };
    expect(await inspect(server)).toMatchObject({ value: { preferredAddresses } });
  },
);

it("prefers the remote's address", async () => {
  expect(await inspect({}, { name: 'site', url: 'https://[2001:db8::1]:8443' })).toMatchObject({
    value: { preferredAddresses: ['[2001:db8::1]:8443'] },
  });
});

it('rejects a client that the server does not trust', async () => {
  expect(await inspect({ auth: 'untrusted' })).toMatchObject({
    error: { what: 'the server does not trust this incus client' },
  });
});
