import 'reflect-metadata';
import { createServer } from 'node:http';
import { SubjectAlternativeNameExtension } from '@peculiar/x509';
import { expect, it } from 'vitest';
import type { MaintenanceCheck } from '#core/config/config.ts';
import { makePair } from '#core/config/testing/certificates.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { listen, startReceiver } from '#testing/http-receiver.ts';
import { httpGate } from './http-gate.ts';

async function check(origin: string, options: Partial<MaintenanceCheck> = {}) {
  const defaults = { name: 'ceph', login: null, token: 'SECRET', caPem: null, timeoutMs: 60_000 };
  const gate = await httpGate({ ...defaults, url: `${origin}/SECRET?key=SECRET`, ...options });
  expect(JSON.stringify(gate)).not.toContain('SECRET');
  return gate;
}

it.each([
  [200, 'passed'],
  [204, 'passed'],
  [302, 'failed'],
  [401, 'failed'],
  [503, 'failed'],
])('reports status %i as %s after one request', async (status, state) => {
  const { url, requests } = await startReceiver(() => ({
    status,
    headers: { location: '/SECRET' },
    json: 'SECRET',
  }));
  expect(await check(url)).toMatchObject({
    id: 'check:ceph',
    state,
    message: expect.stringContaining(`${status}`),
  });
  expect(requests).toMatchObject([{ method: 'GET', headers: { authorization: 'Bearer SECRET' } }]);
});

it('sends a login as basic authentication', async () => {
  const { url, requests } = await startReceiver();
  await check(url, { token: null, login: { user: 'ops', password: 'SECRET' } });
  expect(requests[0]?.headers.authorization).toBe(`Basic ${btoa('ops:SECRET')}`);
});

it('is unknown after a timeout', async () => {
  const port = await listen(createServer(() => {}));
  expect(await check(`http://127.0.0.1:${port}`, { timeoutMs: 50 })).toMatchObject({
    state: 'unknown',
    message: expect.stringContaining('timed out'),
  });
});

it('stops reading a large response that never ends', async () => {
  const port = await listen(createServer((_request, response) => response.write(Buffer.alloc(2 ** 21))));
  expect((await check(`http://127.0.0.1:${port}`, { timeoutMs: DAY_MS })).state).toBe('passed');
});

it('trusts a private CA only if it is configured', async () => {
  const pair = await makePair('check', new Date(Date.now() - DAY_MS), new Date(Date.now() + DAY_MS), [], {
    also: [new SubjectAlternativeNameExtension([{ type: 'ip', value: '127.0.0.1' }])],
  });
  const { url, requests } = await startReceiver(undefined, pair);
  expect(await check(url)).toMatchObject({ state: 'unknown', message: expect.stringContaining('ca option') });
  expect(requests).toEqual([]);
  expect((await check(url, { caPem: pair.cert })).state).toBe('passed');
});
