import { performance } from 'node:perf_hooks';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Result, err, ok } from '../util/result.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { type HedgeOptions, hedge } from './hedge.ts';
import { watchForPause } from './pauses.ts';

const OPTIONS: HedgeOptions = { hedgeAfterMs: 1000, deadlineMs: 10_000, maxInFlight: 3 };

beforeEach(() => void vi.useFakeTimers());

type Asked = {
  origin: string;
  signal: AbortSignal;
  answer(value?: string): Promise<void>;
  fail(kind?: FailureKind): Promise<void>;
};

/** Starts a hedged request whose attempts the test settles manually. */
function question(origins: readonly string[], differs: Partial<HedgeOptions> = {}) {
  const asked: Asked[] = [];
  let settled: Result<string, Failure> | null = null;
  const attempt = (origin: string, signal: AbortSignal): Promise<Result<string, Failure>> => {
    const { promise, resolve } = Promise.withResolvers<Result<string, Failure>>();
    const end = async (result: Result<string, Failure>): Promise<void> => {
      resolve(result);
      await vi.advanceTimersByTimeAsync(0);
    };
    asked.push({
      origin,
      signal,
      answer: (value = origin) => end(ok(value)),
      fail: (kind = 'refused') => end(err({ kind, message: `${origin} ${kind}` })),
    });
    return promise;
  };
  void hedge(origins, attempt, { ...OPTIONS, ...differs }).then((result) => {
    settled = result;
  });
  return {
    asked,
    names: () => asked.map(({ origin }) => origin).join(' '),
    open: () => asked.filter(({ signal }) => !signal.aborted),
    settled: () => settled,
    nth: (number: number): Asked => {
      const one = asked[number - 1];
      if (one === undefined) throw new Error(`only ${asked.length} were asked`);
      return one;
    },
    pass: (ms: number) => vi.advanceTimersByTimeAsync(ms),
  };
}

describe('the first response', () => {
  it('avoids further requests if it comes from the preferred endpoint', async () => {
    const { names, nth, settled } = question(['a', 'b', 'c']);
    await nth(1).answer();
    expect(settled()).toEqual(ok('a'));
    expect(names()).toBe('a');
    expect(vi.getTimerCount()).toBe(0);
  });

  it('aborts the other requests', async () => {
    const { names, nth, settled, pass } = question(['a', 'b', 'c']);
    await pass(2000);
    expect(names()).toBe('a b c');
    await nth(2).answer();
    expect(settled()).toEqual(ok('b'));
    expect([nth(1).signal.aborted, nth(3).signal.aborted]).toEqual([true, true]);
  });

  it('wins over later responses', async () => {
    const { nth, settled, pass } = question(['a', 'b']);
    await pass(1000);
    await nth(2).answer('early');
    await nth(1).answer('late');
    expect(settled()).toEqual(ok('early'));
  });
});

describe('the next attempt', () => {
  it('starts immediately after a failure', async () => {
    const { names, nth } = question(['a', 'b', 'c']);
    await nth(1).fail();
    expect(names()).toBe('a b');
    await nth(2).fail();
    expect(names()).toBe('a b c');
  });

  it('starts only after the hedge delay if a request hangs', async () => {
    const { names, pass, open } = question(['a', 'b', 'c']);
    await pass(999);
    expect(names()).toBe('a');
    await pass(1);
    expect(names()).toBe('a b');
    expect(open()).toHaveLength(2);
  });

  it('uses the same endpoint if there is only one', async () => {
    const { names, nth, pass, settled } = question(['a']);
    await pass(2000);
    expect(names()).toBe('a a a');
    await nth(3).answer('fresh');
    expect(settled()).toEqual(ok('fresh'));
  });

  it('wraps around when all endpoints hang, skipping failed ones', async () => {
    const { names, nth, pass } = question(['a', 'b', 'c'], { maxInFlight: 8 });
    await pass(2000);
    await nth(2).fail();
    await pass(2000);
    expect(names()).toBe('a b c a c a');
  });
});

describe('onWaiting', () => {
  it('is called once, after the hedge delay', async () => {
    const onWaiting = vi.fn();
    const { pass } = question(['a', 'b'], { onWaiting });
    await pass(999);
    expect(onWaiting).not.toHaveBeenCalled();
    await pass(5000);
    expect(onWaiting).toHaveBeenCalledOnce();
  });

  it('is not called for immediate failures', async () => {
    const onWaiting = vi.fn();
    const { nth, settled, pass } = question(['a', 'b'], { onWaiting });
    await nth(1).fail();
    await nth(2).fail();
    await pass(5000);
    expect(settled()?.ok).toBe(false);
    expect(onWaiting).not.toHaveBeenCalled();
  });
});

describe('the concurrency limit', () => {
  it('keeps the oldest request and replaces the second oldest', async () => {
    const { names, open, nth, pass, settled } = question(['a', 'b', 'c', 'd', 'e']);
    await pass(4000);
    expect(names()).toBe('a b c d e');
    expect(
      open()
        .map(({ origin }) => origin)
        .join(' '),
    ).toBe('a d e');
    await nth(1).answer();
    expect(settled()).toEqual(ok('a'));
  });

  it('replaces the only request if the limit is 1', async () => {
    const { open, pass } = question(['a', 'b'], { maxInFlight: 1 });
    await pass(1000);
    expect(open().map(({ origin }) => origin)).toEqual(['b']);
  });

  it('does not count a replaced request as failed', async () => {
    const { nth, open, pass } = question(['a', 'b'], { maxInFlight: 2 });
    await pass(2000);
    expect(nth(2).signal.aborted).toBe(true);
    await nth(2).fail();
    await pass(1000);
    expect(open().map(({ origin }) => origin)).toEqual(['a', 'b']);
  });
});

describe('a failing hedged request', () => {
  it('returns the most relevant failure as soon as all attempts fail', async () => {
    const { nth, settled } = question(['a', 'b', 'c']);
    await nth(1).fail('refused');
    await nth(2).fail('lxd-error');
    expect(settled()).toBeNull();
    await nth(3).fail('tls-timeout');
    expect(settled()).toEqual(err({ kind: 'lxd-error', message: 'b lxd-error' }));
    expect(vi.getTimerCount()).toBe(0);
  });

  it('waits for both attempts on the same endpoint to fail', async () => {
    const { nth, pass, settled } = question(['a']);
    await pass(1000);
    await nth(1).fail('timeout');
    expect(settled()).toBeNull();
    await nth(2).fail('lxd-error');
    expect(settled()).toMatchObject({ error: { kind: 'lxd-error' } });
  });

  it('aborts all attempts at the deadline', async () => {
    const { open, pass, settled } = question(['a', 'b', 'c']);
    await pass(9999);
    expect(settled()).toBeNull();
    await pass(1);
    expect(settled()).toEqual(err({ kind: 'blocked', message: 'no response within 10000 ms' }));
    expect(open()).toEqual([]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('reports an LXD error in preference to a timeout', async () => {
    const { nth, pass, settled } = question(['a', 'b']);
    await pass(5000);
    await nth(1).fail('lxd-error');
    await pass(5000);
    expect(settled()).toMatchObject({ error: { kind: 'lxd-error' } });
  });

  it('returns immediately if there are no endpoints', async () => {
    const { settled, pass } = question([]);
    await pass(0);
    expect(settled()).toEqual(err({ kind: 'unreachable', message: 'no server is available' }));
  });
});

describe('an aborted hedged request', () => {
  it('aborts all pending attempts', async () => {
    const stop = new AbortController();
    const { open, pass, settled } = question(['a', 'b'], { signal: stop.signal });
    await pass(1500);
    stop.abort();
    await pass(0);
    expect(settled()?.ok).toBe(false);
    expect(open()).toEqual([]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('sends nothing if it was aborted beforehand', async () => {
    const { asked, settled, pass } = question(['a'], { signal: AbortSignal.abort() });
    await pass(0);
    expect(asked).toEqual([]);
    expect(settled()?.ok).toBe(false);
  });
});

describe('after the event loop was blocked beyond both timers', () => {
  async function resume() {
    const onWaiting = vi.fn<() => void>();
    const request = question(['a'], { onWaiting, deadlineMs: 1010 });
    vi.setSystemTime(Date.now() + 3000);
    await request.pass(1010);
    return { ...request, onWaiting };
  }

  it('accepts a response that arrived in the meantime, and reports no delay', async () => {
    const { nth, settled, onWaiting } = await resume();
    await nth(1).answer();
    expect(settled()).toEqual(ok('a'));
    expect(onWaiting).not.toHaveBeenCalled();
    expect(vi.getTimerCount()).toBe(0);
  });

  it('still fails if no response has arrived', async () => {
    const { pass, settled, onWaiting } = await resume();
    await pass(100);
    expect(onWaiting).toHaveBeenCalledOnce();
    expect(settled()).toMatchObject({ error: { kind: 'blocked' } });
  });
});

it('starts its deadline again after a pause of the process', async () => {
  const { pass, settled } = question(['a'], { deadlineMs: 500 });
  const wasPaused = watchForPause();
  const paused = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 8000);
  onTestFinished(() => paused.mockRestore());
  expect(wasPaused()).toBe(true);
  await pass(999);
  expect(settled()).toBeFalsy();
  await pass(1);
  expect(settled()).toMatchObject({ error: { kind: 'blocked' } });
});
