import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { fakeClock } from '#sim/testing/fake-clock.ts';
import { err, ok } from '../util/result.ts';
import type { LxdClient } from './client.ts';
import { MAX_OPEN_MS, costlyKindOf, createCostlyRequests } from './costly-requests.ts';

const [A, B] = ['https://a', 'https://b'];
const STATE = '/1.0/cluster/members/a/state';
const OPTIONS = { deadlineMs: 4000 };

function setUp(mayStall = () => false) {
  const clock = fakeClock();
  const costly = createCostlyRequests({ clock, mayStall });
  const sent: { path: string; isOpen: boolean; respond(status?: number): void }[] = [];
  const get: LxdClient['get'] = (_origin, path, { deadlineMs, signal }) =>
    new Promise((resolve) => {
      const startedMs = clock.nowMs();
      const request = {
        path,
        isOpen: true,
        respond(status = 200) {
          request.isOpen = false;
          const head = { status, contentType: '', etag: null, date: null };
          resolve(ok({ ...head, body: Buffer.from(String(sent.length)), ms: clock.nowMs() - startedMs }));
        },
      };
      const giveUp = () => {
        request.isOpen = false;
        resolve(err({ kind: 'timeout', message: '' }));
      };
      clock.setTimeout(giveUp, deadlineMs);
      signal?.addEventListener('abort', giveUp);
      sent.push(request);
    });
  const [client, other] = [costly.limit({ get }), costly.limit({ get })];
  const pass = async (ms: number) => {
    const endMs = clock.nowMs() + ms;
    do {
      await setImmediate();
      clock.step(endMs - clock.nowMs());
    } while (clock.nowMs() < endMs);
    await setImmediate();
  };
  /** Sends a request that the server answers after `ms`. */
  const exchange = async (ms: number, by = client, status = 200) => {
    const response = by.get(A, STATE, { deadlineMs: MAX_OPEN_MS });
    await pass(ms);
    sent.at(-1)?.respond(status);
    return response;
  };
  return { costly, client, other, sent, pass, exchange };
}

it.each([
  [STATE, 'state'],
  ['/1.0/storage-pools/remote/resources', 'pool'],
  ['/1.0/resources?target=a', 'hardware'],
  ['/1.0/networks?recursion=1', 'networks'],
  ['/1.0/metrics', 'metrics'],
  ['/1.0/instances/db/state?project=shop', 'instance'],
  ['/1.0/instances/db/snapshots/snap0?project=shop', 'instance'],
  ['/1.0/storage-pools/remote/volumes/custom/data/state', 'volume'],
  ['/1.0', undefined],
  ['/1.0/cluster/members?recursion=1', undefined],
  ['/1.0/instances/db/snapshots?project=shop', undefined],
])('classifies %s as %s', (path, kind) => {
  expect(costlyKindOf(path)).toBe(kind);
});

it('keeps a late request open, and sends no other for its subject for 5 min', async () => {
  const { client, other, sent, pass } = setUp();
  const first = client.get(A, STATE, OPTIONS);
  await pass(4000);
  expect(await first).toMatchObject({ error: { kind: 'timeout' } });
  await pass(MAX_OPEN_MS - 5000);
  expect(await other.get(B, STATE, OPTIONS)).toMatchObject({ error: { kind: 'timeout' } });
  expect(sent).toMatchObject([{ isOpen: true }]);
  await pass(1000);
  void client.get(A, STATE, OPTIONS);
  expect(sent).toMatchObject([{ isOpen: false }, { isOpen: true }]);
});

it('keeps a request open whose caller has left', async () => {
  const { client, sent } = setUp();
  const controller = new AbortController();
  const response = client.get(A, STATE, { ...OPTIONS, signal: controller.signal });
  controller.abort();
  expect([(await response).ok, sent[0]?.isOpen]).toEqual([false, true]);
});

it('announces a late response', async () => {
  const { client, sent, pass } = setUp();
  const onLateResponse = vi.fn<() => void>();
  void client.get(A, STATE, { ...OPTIONS, onLateResponse });
  await pass(60_000);
  sent[0]?.respond();
  await pass(0);
  expect(onLateResponse).toHaveBeenCalledOnce();
});

it('lets concurrent requests for one subject take turns', async () => {
  const { client, sent, pass } = setUp();
  void client.get(A, STATE, OPTIONS);
  void client.get(A, STATE, OPTIONS);
  await pass(100);
  expect(sent).toHaveLength(1);
  sent[0]?.respond();
  await pass(0);
  expect(sent).toHaveLength(2);
});

it.each([
  [70, 10_000],
  [650, 65_000],
  [5000, 100_000],
  [60_000, MAX_OPEN_MS],
])('pauses after two responses of %i ms for %i ms', async (ms, pauseMs) => {
  const { costly, exchange } = setUp();
  await exchange(ms);
  expect(costly.pauseMs(A, 'state')).toBe(0);
  await exchange(ms);
  expect(costly.pauseMs(A, 'state')).toBeCloseTo(pauseMs);
  expect(costly.pauseMs(B, 'state')).toBe(0);
});

it('does not count a response that an outage delayed', async () => {
  const { costly, exchange } = setUp(() => true);
  await exchange(5000);
  await exchange(5000);
  expect(costly.pauseMs(A, 'state')).toBe(0);
});

it.each([200, 500])('answers with the last response of status %i during the pause', async (status) => {
  const { client, sent, pass, exchange } = setUp();
  await exchange(650, client, status);
  await exchange(650, client, status);
  await pass(64_000);
  expect(await client.get(A, STATE, OPTIONS)).toMatchObject({ value: { status, ageMs: 64_000 } });
  await pass(1000);
  void client.get(A, STATE, OPTIONS);
  expect(sent).toHaveLength(3);
});

it('shares a response only with a certificate that may read it', async () => {
  const { client, other, sent, exchange } = setUp();
  await exchange(650);
  await exchange(650);
  expect(await exchange(650, other, 403)).toMatchObject({ value: { status: 403 } });
  expect(await exchange(650, client)).toMatchObject({ value: { status: 200 } });
  await exchange(650, other);
  expect(sent).toHaveLength(5);
  expect(await client.get(A, STATE, OPTIONS)).toMatchObject({ value: { ageMs: 0 } });
  expect(sent).toHaveLength(5);
});

it('sends no further requests about instances to a member with four late ones', async () => {
  const { client, sent, pass } = setUp();
  for (let index = 0; index < 10; index += 1) {
    void client.get(A, `/1.0/instances/vm-${index}/state`, OPTIONS);
    await pass(4000);
  }
  void client.get(A, STATE, OPTIONS);
  expect(sent.map(({ path }) => costlyKindOf(path))).toEqual([
    ...Array.from({ length: 4 }, () => 'instance'),
    'state',
  ]);
});

it.each([
  ['stops responding right after the request', ['timeout'], false],
  ['misses a probe while it works on the request', [1, 'timeout', 1], true],
  ['has ended', [1, 'refused'], false],
  ['is another process', [1, 'timeout', 2], false],
] as const)('a request to a daemon that %s: %j leaves it open: %s', async (_title, probes, isOpen) => {
  const { costly, client, sent, pass } = setUp();
  costly.onProbeResponse(A, 1);
  void client.get(A, STATE, OPTIONS);
  for (const probe of probes)
    if (typeof probe === 'number') costly.onProbeResponse(A, probe);
    else costly.onProbeFailure(A, { kind: probe, message: '' });
  await pass(0);
  expect(sent[0]?.isOpen).toBe(isOpen);
});

it('reads a member that has returned at once', async () => {
  const { costly, client, sent, exchange } = setUp();
  await exchange(650);
  await exchange(650);
  costly.onProbeFailure(A, { kind: 'timeout', message: '' });
  void client.get(A, STATE, OPTIONS);
  expect(sent).toHaveLength(3);
});
