import { expect, it, onTestFinished, vi } from 'vitest';
import { REQUEST_ID_HEADER } from '#core/domain/request-id.ts';
import { ok } from '#core/util/result.ts';
import { STREAM_EVENTS } from '#core/wire/api.ts';
import { listen, makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';
import { parseEvents } from '#testing/sse.ts';
import { openStream } from '#testing/stream-client.ts';

/** Starts an app whose reads of the usage wait for `finish`. */
async function setUp() {
  const { promise, resolve } = Promise.withResolvers<void>();
  const usageBreakdown = vi.fn(() => promise.then(() => ok(undefined)));
  const history = await makeHistory({ usageBreakdown });
  const app = await makeApp({ history, beatMs: 50 });
  onTestFinished(async () => {
    resolve();
    await app.close();
  });
  const port = await listen(app);
  const read = (id: string, range = 'month', signal: AbortSignal | null = null) =>
    fetch(`http://127.0.0.1:${port}/api/clusters/prod/usage?range=${range}`, {
      headers: { [REQUEST_ID_HEADER]: id },
      signal,
    });
  const working = async () =>
    STREAM_EVENTS.hello.parse(parseEvents((await app.inject('/api/stream?once=1')).body)[0]?.data).working;
  return { port, store: history.store, usageBreakdown, read, working, finish: resolve };
}

it('lists a request in heartbeats and polls until it has a response', async () => {
  const { port, read, working, finish } = await setUp();
  const stream = openStream(port, '');
  const response = read('first');
  await expect
    .poll(() => stream.events().findLast(({ event }) => event === 'beat')?.data)
    .toMatchObject({ working: ['first'] });
  expect(await working()).toEqual(['first']);
  finish();
  await response;
  expect(await working()).toBeUndefined();
});

it('lists neither a request whose client has left nor an invalid ID', async () => {
  const { usageBreakdown, read, working } = await setUp();
  const leave = new AbortController();
  read('x'.repeat(37), 'day', leave.signal).catch(() => {});
  read('valid', 'month', leave.signal).catch(() => {});
  await expect.poll(() => usageBreakdown).toHaveBeenCalledTimes(2);
  expect(await working()).toEqual(['valid']);
  leave.abort();
  await expect.poll(working).toBeUndefined();
});

it('has a code of its own for a read that finds the queue full', async () => {
  const { read, finish } = await setUp();
  const responses = Array.from({ length: 100 }, (_each, index) => read('id', `${2000 + index}m`));
  const refused = await Promise.race(responses);
  expect([refused.status, await refused.json()]).toMatchObject([503, { code: 'busy' }]);
  finish();
  await Promise.all(responses);
});

it.each([
  ['fails a read once the store has stopped responding', true, undefined, 503],
  ['keeps a slow read while the store responds', false, ['slow'], 404],
])('%s', async (_title, isHung, listed, status) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const { store, usageBreakdown, read, working, finish } = await setUp();
  if (isHung) vi.spyOn(store, 'lastChangeId').mockReturnValue(new Promise(() => {}));
  const response = read('slow');
  await expect.poll(() => usageBreakdown).toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(31_000);
  expect(await working()).toEqual(listed);
  finish();
  expect((await response).status).toBe(status);
});
