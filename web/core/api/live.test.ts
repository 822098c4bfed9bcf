import { QueryClient } from '@tanstack/react-query';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { deltaOf } from '~domain/delta.ts';
import { responseOf } from '~domain/testing/assessed.ts';
import { NOW_MS, offline, online, snapshotOf } from '~domain/testing/snapshots.ts';
import type { StreamEventName, StreamEvents } from '~wire/api.ts';
import { type ProxyClock, createProxyClock } from '#web/lib/time/clock.ts';
import { type Live, type StreamTransport, createLive } from './live.ts';
import { cachedView, clusterQuery, clustersQuery } from './queries.ts';

class FakeSource {
  readonly url: string;
  readonly transport: StreamTransport;
  readonly #listeners = new Map<string, (event: MessageEvent) => void>();
  closed = false;
  constructor(url: string, transport: StreamTransport) {
    this.url = url;
    this.transport = transport;
  }
  addEventListener(type: string, listener: (event: MessageEvent) => void): void {
    this.#listeners.set(type, listener);
  }
  close(): void {
    this.closed = true;
  }
  send<Name extends StreamEventName>(name: Name, frame: StreamEvents[Name]): void {
    this.sendText(name, JSON.stringify(frame));
  }
  sendText(name: StreamEventName, data: string): void {
    this.#listeners.get(name)?.(new MessageEvent(name, { data }));
  }
  request(): void {
    this.#listeners.get('request')?.(new MessageEvent('request'));
  }
  fail(): void {
    this.#listeners.get('error')?.(new MessageEvent('error'));
  }
}

const BEAT_MS = 2000;
const before = responseOf(snapshotOf());
const after = responseOf(
  snapshotOf({ members: [online('node-1', ['database-leader']), offline('node-2'), online('node-3')] }),
  2,
);

let elapsedMs = 0;
/** How far the browser's clock is ahead of the proxy's. */
let aheadMs = 0;
let sources: FakeSource[] = [];
let queryClient: QueryClient;
let live: Live;
let unfollow: () => void;
const onPossibleLogout = vi.fn<(begun: boolean) => void>();
const onOutdated = vi.fn<(unreadable: boolean) => void>();

const pass = (ms: number): void => {
  elapsedMs += ms;
  vi.advanceTimersByTime(ms);
};
const latest = (): FakeSource => {
  const source = sources.at(-1);
  if (source === undefined) throw new Error('no stream was opened');
  return source;
};
const settle = (): Promise<void> => Promise.resolve();
const greet = (source: FakeSource, build: string | null = 'b1'): void => {
  source.send('hello', { nowMs: NOW_MS + elapsedMs, version: '1', build, beatMs: BEAT_MS });
  source.send('clusters', { nowMs: NOW_MS + elapsedMs, clusters: [] });
};

let clock: ProxyClock;

const begin = (): Live => {
  clock = createProxyClock(() => ({ monotonicMs: elapsedMs, wallMs: NOW_MS + aheadMs + elapsedMs }));
  return createLive({
    queryClient,
    clock,
    open: (url, transport) => {
      const source = new FakeSource(url, transport);
      sources.push(source);
      return source;
    },
    random: () => 0,
    onPossibleLogout,
    onOutdated,
  });
};

beforeEach(async () => {
  vi.useFakeTimers();
  vi.spyOn(console, 'error').mockReturnValue(undefined);
  elapsedMs = 0;
  aheadMs = 0;
  sources = [];
  queryClient = new QueryClient({ defaultOptions: { queries: { structuralSharing: false } } });
  live = begin();
  unfollow = live.follow('prod');
  live.start();
  await settle();
});
afterEach(() => {
  live.close();
  queryClient.clear();
  onOutdated.mockReset();
  vi.useRealTimers();
});

describe('a stream that fails', () => {
  const hello = { nowMs: NOW_MS, version: '1', build: null, beatMs: BEAT_MS };
  const viewer = { name: 'ana', role: 'operator', by: 'account' } as const;
  beforeEach(() => onPossibleLogout.mockClear());

  it('signals a possible logout if the viewer was logged in', () => {
    expect(live.viewer()).toBeNull();
    latest().send('hello', { ...hello, viewer });
    expect(live.viewer()).toEqual(viewer);
    expect(onPossibleLogout).not.toHaveBeenCalled();
    latest().fail();
    expect(onPossibleLogout.mock.calls).toEqual([[true]]);
  });

  it('signals a possible rejection if it never opened', () => {
    latest().fail();
    expect(onPossibleLogout.mock.calls).toEqual([[false]]);
  });

  it('signals a possible login requirement if there was no session', () => {
    latest().send('hello', hello);
    latest().fail();
    expect(onPossibleLogout.mock.calls).toEqual([[true]]);
    expect(live.viewer()).toBeNull();
  });
});

describe('frames', () => {
  it('write views, deltas and the cluster list to the cache', () => {
    greet(latest());
    latest().send('view', { nowMs: NOW_MS, cluster: 'prod', view: before, assessment: before });
    expect(cachedView(queryClient, 'prod')).toEqual(before);
    latest().send('delta', {
      nowMs: NOW_MS,
      cluster: 'prod',
      delta: deltaOf(before, after),
      assessment: after,
    });
    expect(cachedView(queryClient, 'prod')).toEqual(after);
    expect(queryClient.getQueryData(clustersQuery().queryKey)).toEqual({ nowMs: NOW_MS, clusters: [] });
  });

  it('preserve the identity of members that a delta does not change', () => {
    greet(latest());
    queryClient.setQueryData(clusterQuery('prod').queryKey, before);
    latest().send('delta', { nowMs: NOW_MS, cluster: 'prod', delta: deltaOf(before, after) });
    expect(cachedView(queryClient, 'prod')?.snapshot.members[2]).toBe(before.snapshot.members[2]);
  });

  it('reopen the stream if a delta is out of sequence', () => {
    greet(latest());
    queryClient.setQueryData(clusterQuery('prod').queryKey, { ...before, seq: 7 });
    latest().send('delta', { nowMs: NOW_MS, cluster: 'prod', delta: deltaOf(before, after) });
    expect(sources.map((source) => source.closed)).toEqual([true, false]);
    expect(cachedView(queryClient, 'prod')?.seq).toBe(7);
  });

  it.each([
    ['not JSON', '{'],
    ['missing their time', '{"nowMs":"soon"}'],
  ])('that are %s are dropped, and the stream reopened after a pause', (_what, text) => {
    greet(latest());
    latest().sendText('beat', text);
    expect(live.connection()).toEqual({ state: 'lost', sinceMs: NOW_MS, cause: 'garbled' });
    expect(latest().closed).toBe(true);
    pass(500);
    expect(sources.length).toBe(2);
  });

  it('from a closed stream are ignored', () => {
    const old = latest();
    greet(old);
    old.fail();
    old.send('view', { nowMs: NOW_MS, cluster: 'prod', view: before, assessment: before });
    expect(cachedView(queryClient, 'prod')).toBeUndefined();
  });
});

describe("the proxy's build ID", () => {
  const meet = (build: string | null): void => {
    latest().fail();
    pass(500);
    greet(latest(), build);
  };

  it('marks the page as outdated when it changes', () => {
    greet(latest());
    meet('b1');
    meet(null);
    expect(onOutdated).not.toHaveBeenCalled();
    meet('b2');
    expect(onOutdated).toHaveBeenCalledOnce();
  });

  it('forces a reload if a frame of the new build cannot be applied', () => {
    greet(latest());
    queryClient.setQueryData(clusterQuery('prod').queryKey, before);
    meet('b2');
    latest().sendText('delta', JSON.stringify({ nowMs: NOW_MS, cluster: 'prod', patch: [] }));
    expect(onOutdated.mock.calls).toEqual([[false], [true]]);
    expect(live.connection()).toMatchObject({ state: 'lost', cause: 'garbled' });
  });

  it('is accepted when first received', () => {
    greet(latest(), null);
    meet('b2');
    expect(onOutdated).not.toHaveBeenCalled();
  });
});

describe('reconnection', () => {
  it('starts only after more than three missed heartbeats', () => {
    greet(latest());
    pass(3 * BEAT_MS);
    live.check();
    expect(live.connection().state).toBe('live');
    pass(1);
    live.check();
    expect(live.connection()).toEqual({ state: 'lost', sinceMs: NOW_MS, cause: 'silent' });
    expect(latest().closed).toBe(true);
  });

  it('retries indefinitely with backoff, and keeps the time of the loss', () => {
    greet(latest());
    const waits: number[] = [];
    for (let attempt = 0; attempt < 8; attempt += 1) {
      const opened = sources.length;
      latest().fail();
      let waitedMs = 0;
      while (sources.length === opened && waitedMs < 60_000) {
        pass(100);
        waitedMs += 100;
      }
      waits.push(waitedMs);
    }
    expect(waits).toEqual([500, 1000, 2000, 4000, 8000, 10_000, 10_000, 10_000]);
    expect(live.connection()).toEqual({ state: 'lost', sinceMs: NOW_MS, cause: 'silent' });
  });

  it('goes live and resets the backoff on the first frame', () => {
    greet(latest());
    latest().fail();
    pass(500);
    greet(latest());
    expect(live.connection()).toEqual({ state: 'live', atMs: NOW_MS + 500 });
    latest().fail();
    pass(500);
    expect(sources.length).toBe(3);
  });

  it('retries immediately when the network returns', () => {
    greet(latest());
    for (let attempt = 0; attempt < 6; attempt += 1) {
      latest().fail();
      pass(10_000);
    }
    latest().fail();
    const opened = sources.length;
    live.retry();
    expect(sources.length).toBe(opened + 1);
  });
});

describe('the polling fallback', () => {
  const transports = (): StreamTransport[] => sources.map(({ transport }) => transport);
  const goQuiet = (): void => {
    pass(3 * BEAT_MS + 1);
    live.check();
  };

  it('replaces a buffered stream without reporting a lost connection', () => {
    goQuiet();
    expect(transports()).toEqual(['stream', 'asked']);
    expect(live.connection().state).toBe('opening');
    greet(latest());
    expect(live.connection().state).toBe('live');
  });

  it('retries the stream in parallel, and switches back on its first frame', () => {
    goQuiet();
    greet(latest());
    const polled = latest();
    pass(5 * 60_000);
    expect([transports(), polled.closed]).toEqual([['stream', 'asked', 'stream'], false]);
    const silent = latest();
    pass(3 * BEAT_MS);
    expect([silent.closed, polled.closed]).toEqual([true, false]);
    pass(5 * 60_000);
    greet(latest());
    expect([polled.closed, latest().transport, latest().closed]).toEqual([true, 'stream', false]);
  });

  it('is also used if the stream is rejected', () => {
    latest().fail();
    expect(live.connection().state).toBe('lost');
    pass(500);
    greet(latest());
    expect([latest().transport, live.connection().state]).toEqual(['asked', 'live']);
  });

  it('reports a lost connection if polling also fails', () => {
    goQuiet();
    latest().fail();
    expect(live.connection().state).toBe('lost');
  });

  it('stays live after the page was hidden for a long time', () => {
    goQuiet();
    greet(latest());
    goQuiet();
    expect([latest().transport, live.connection().state]).toEqual(['asked', 'live']);
  });
});

it('fallBackToPolling closes the stream and starts polling once', () => {
  greet(latest());
  live.fallBackToPolling();
  live.fallBackToPolling();
  expect(sources.map(({ transport, closed }) => [transport, closed])).toEqual([
    ['stream', true],
    ['asked', false],
  ]);
});

describe('following a cluster', () => {
  it('uses one stream at a time', async () => {
    expect(sources.map((source) => source.url)).toEqual(['/api/stream?cluster=prod&compress=1']);
    unfollow();
    live.follow('other');
    await settle();
    expect(sources.map(({ url, closed }) => [url, closed])).toEqual([
      ['/api/stream?cluster=prod&compress=1', true],
      ['/api/stream?cluster=other&compress=1', false],
    ]);
  });

  it('does not reopen the stream for another page of the same cluster', async () => {
    unfollow();
    live.follow('prod');
    await settle();
    expect(sources.length).toBe(1);
  });
});

describe.each([
  ['ahead', 300_000],
  ['behind', -300_000],
])('on a machine whose clock is %s', (_what, offMs) => {
  beforeEach(async () => {
    live.close();
    aheadMs = offMs;
    live = begin();
    live.start();
    await settle();
    clock.subscribe(live.check);
  });

  it('only the first response initializes the clock', () => {
    live.initClock(NOW_MS);
    expect(clock.tickMs()).toBe(NOW_MS);
    live.initClock(NOW_MS - 60_000);
    expect(clock.nowMs()).toBe(NOW_MS);
    greet(latest());
    live.initClock(NOW_MS - 60_000);
    expect(clock.nowMs()).toBe(NOW_MS);
  });

  it('setting the clock does not change the timeout of an opening stream', () => {
    const opened = latest();
    pass(BEAT_MS);
    live.initClock(NOW_MS + elapsedMs);
    expect(opened.closed).toBe(false);
    pass(2 * BEAT_MS);
    expect(opened.closed).toBe(false);
    pass(1001);
    expect(opened.closed).toBe(true);
  });

  it('a stream stays live when its first frame sets the clock', () => {
    const opened = latest();
    greet(opened);
    expect(clock.tickMs()).toBe(NOW_MS);
    expect(live.connection()).toEqual({ state: 'live', atMs: NOW_MS });
    expect(opened.closed).toBe(false);
  });
});

describe('lag', () => {
  const HOUR_MS = 3_600_000;
  const beat = (lagMs: number): void => {
    pass(BEAT_MS);
    latest().send('beat', { nowMs: NOW_MS + elapsedMs - lagMs });
  };
  /** Responds to the latest request after `delayMs`, from a proxy whose clock was set back by `backMs`. */
  const respond = (delayMs: number, backMs = 0): void => {
    const nowMs = NOW_MS + elapsedMs - backMs;
    pass(delayMs);
    latest().send('hello', { nowMs, version: '1', build: 'b1', beatMs: BEAT_MS });
    latest().send('clusters', { nowMs, clusters: [] });
  };
  const offsetMs = (): number => clock.nowMs() - NOW_MS - elapsedMs;
  beforeEach(() => greet(latest()));

  it('counts toward the age of the data, and replaces the stream if it lasts', () => {
    for (const lagMs of [1000, 2000, 3000]) beat(lagMs);
    expect([offsetMs(), sources.length]).toEqual([0, 1]);
    beat(4000);
    expect(sources.map(({ closed }) => closed)).toEqual([true, false]);
  });

  it('is noticed however slowly it grows', () => {
    for (let lagMs = 0; lagMs <= 1003; lagMs += 1) beat(lagMs);
    expect(sources.length).toBe(2);
  });

  it('keeps the stream if it passes', () => {
    for (const lagMs of [0, 1900, 3000, 0, 1500, 1500, 900, 900, 900]) beat(lagMs);
    expect(sources.length).toBe(1);
  });

  it('stays visible on a saturated link, which gets fewer and fewer connections', () => {
    const beatsPerStream = Array.from({ length: 7 }, () => {
      const source = latest();
      let beats = 0;
      for (; !source.closed && beats < 100; beats += 1) beat(5000);
      respond(5000);
      return beats;
    });
    expect(beatsPerStream).toEqual([1, 2, 4, 8, 16, 30, 30]);
    expect([offsetMs(), live.connection()]).toMatchObject([0, { isBehind: true }]);
    beat(0);
    expect(live.connection()).not.toHaveProperty('isBehind');
  });

  it.each([
    ["the proxy's clock is set back", HOUR_MS, 0],
    ["the proxy's clock is set forward", -HOUR_MS, 0],
    ["the browser's clock is set back", 0, -HOUR_MS],
    ["the browser's clock is set forward", 0, HOUR_MS],
  ])('does not remain after %s', (_what, backMs, browserMs) => {
    aheadMs = browserMs;
    beat(backMs);
    if (sources.length > 1) respond(0, backMs);
    expect(live.connection()).toEqual({ state: 'live', atMs: NOW_MS + elapsedMs - backMs });
  });

  it('does not remain if the response that corrected the clock was slow', () => {
    beat(HOUR_MS);
    pass(5000);
    respond(0, HOUR_MS);
    beat(HOUR_MS);
    beat(HOUR_MS);
    respond(0, HOUR_MS);
    expect([offsetMs(), sources.length]).toEqual([-HOUR_MS, 3]);
  });

  it('is told apart from a corrected clock while polling', () => {
    live.fallBackToPolling();
    respond(5000);
    expect([offsetMs(), live.connection()]).toMatchObject([0, { isBehind: true }]);
    latest().request();
    respond(0, 5000);
    expect([offsetMs(), sources.length]).toEqual([-5000, 2]);
    expect(live.connection()).not.toHaveProperty('isBehind');
  });
});

describe('a navigation', () => {
  it('closes the stream without reporting a lost connection, and reopens it if the page stays', () => {
    const first = latest();
    greet(first);
    live.pause();
    first.fail();
    expect(first.closed).toBe(true);
    expect(live.connection().state).toBe('live');
    pass(BEAT_MS);
    expect(latest()).not.toBe(first);
    expect(latest().closed).toBe(false);
  });
});
