import { beforeEach, describe, expect, it, vi } from 'vitest';
import { systemClock } from '#core/util/clock.ts';
import { type SlowPoll, type SlowPollDeps, startSlowPoll } from './slow-poll.ts';

const EVERY_MS = 10_000;

/**
 * Starts a slow poll and records its request times. Each request takes `tookMs`, or fails if that is null.
 */
function begin(differs: Partial<SlowPollDeps> & { tookMs?: () => number | null } = {}) {
  const stop = new AbortController();
  const startedMs = performance.now();
  const askedMs: number[] = [];
  const pausesMs: number[] = [];
  const { tookMs = () => 5, ...deps } = differs;
  const poll: SlowPoll = startSlowPoll({
    everyMs: () => EVERY_MS,
    maxMs: () => 90_000,
    costShare: 0.01,
    ready: () => true,
    async run() {
      askedMs.push(Math.round(performance.now() - startedMs));
      return tookMs();
    },
    onInterval: (ms) => void pausesMs.push(ms),
    clock: systemClock,
    random: () => 0.5,
    signal: stop.signal,
    ...deps,
  });
  return { poll, askedMs, pausesMs, stop };
}

beforeEach(() => vi.useFakeTimers());

describe('a slow poll', () => {
  it('runs immediately, then at its interval', async () => {
    const { askedMs } = begin();
    await vi.advanceTimersByTimeAsync(25_000);
    expect(askedMs).toEqual([0, 10_000, 20_000]);
  });

  it('marks a request routine unless it is the first, a retry or triggered early', async () => {
    const answers = [5, 5, null, 5, 5, 5];
    const routine: boolean[] = [];
    const { poll } = begin({
      async run(isRoutine) {
        routine.push(isRoutine);
        return answers.shift() ?? null;
      },
    });
    await vi.advanceTimersByTimeAsync(35_000);
    poll.refreshSoon();
    await vi.advanceTimersByTimeAsync(12_000);
    expect(routine).toEqual([false, true, true, false, false, true]);
  });

  it('runs less often when responses are slow', async () => {
    const { askedMs, pausesMs } = begin({ tookMs: () => 500 });
    await vi.advanceTimersByTimeAsync(110_000);
    // 500 ms at 1% of a core gives 50 s. The duration of the first request is ignored.
    expect(askedMs).toEqual([0, 10_000, 60_000, 110_000]);
    expect(pausesMs).toEqual([10_000, 50_000, 50_000, 50_000]);
  });

  it('is not slowed by a single delayed response', async () => {
    const answers = [10_000, 20, 10_000, 20];
    const { askedMs, pausesMs } = begin({ tookMs: () => answers.shift() ?? 20 });
    await vi.advanceTimersByTimeAsync(40_000);
    expect(askedMs).toEqual([0, 10_000, 20_000, 30_000, 40_000]);
    expect(new Set(pausesMs)).toEqual(new Set([EVERY_MS]));
  });

  it('runs immediately when triggered, regardless of cost', async () => {
    const { askedMs, poll } = begin({ tookMs: () => 10_000 });
    await vi.advanceTimersByTimeAsync(20_000);
    for (let told = 0; told < 3; told += 1) {
      poll.refreshSoon();
      await vi.advanceTimersByTimeAsync(2000);
    }
    expect(askedMs).toEqual([0, 10_000, 20_000, 22_000, 24_000]);
  });

  it('is rate-limited when triggered continuously', async () => {
    const { askedMs, poll } = begin({ tookMs: () => 30 });
    for (let second = 0; second < 300; second += 1) {
      poll.refreshSoon();
      await vi.advanceTimersByTimeAsync(1000);
    }
    // 30 ms at 1% of a core allows one request every 3 s.
    expect(askedMs.length).toBeGreaterThan(95);
    expect(askedMs.length).toBeLessThan(107);
  });

  it('runs again if triggered during a request', async () => {
    const answers = [Promise.withResolvers<number>(), Promise.withResolvers<number>()];
    let asked = 0;
    const { poll } = begin({ run: () => answers[asked++]?.promise ?? Promise.resolve(1) });
    await vi.advanceTimersByTimeAsync(10);
    poll.refreshSoon();
    answers[0]?.resolve(5);
    await vi.advanceTimersByTimeAsync(1500);
    expect(asked).toBe(2);
  });

  it('tries again soon after a failure', async () => {
    const { askedMs } = begin({ tookMs: () => null, everyMs: () => 300_000 });
    await vi.advanceTimersByTimeAsync(31_000);
    expect(askedMs).toEqual([0, 15_000, 30_000]);
  });

  it('never exceeds the longest interval', async () => {
    const { askedMs } = begin({ tookMs: () => 10_000 });
    await vi.advanceTimersByTimeAsync(200_000);
    expect(askedMs).toEqual([0, 10_000, 100_000, 190_000]);
  });

  it('does not count stalled requests as cost', async () => {
    const { pausesMs } = begin({ tookMs: () => 10_000, mayHaveStalled: () => true });
    await vi.advanceTimersByTimeAsync(40_000);
    expect(new Set(pausesMs)).toEqual(new Set([EVERY_MS]));
  });

  it('retries an expensive request as soon as a cheap one', async () => {
    const durations = [800, 800];
    const { askedMs } = begin({ tookMs: () => durations.shift() ?? null });
    await vi.advanceTimersByTimeAsync(110_000);
    expect(askedMs).toEqual([0, 10_000, 90_000, 100_000, 110_000]);
  });

  it.each([
    ['refreshSoon', 60_000],
    ['refreshNow', 10_000],
  ] as const)('limits repeated %s calls to one poll every %i ms', async (method, gapMs) => {
    const { askedMs, poll } = begin({ tookMs: () => 2000 });
    for (let second = 0; second < 400; second += 1) {
      poll[method]();
      await vi.advanceTimersByTimeAsync(1000);
    }
    expect(Number(askedMs.at(-1)) - Number(askedMs.at(-2))).toBe(gapMs);
  });

  it('waits until a member is available', async () => {
    let somebody = false;
    const { askedMs } = begin({ ready: () => somebody });
    await vi.advanceTimersByTimeAsync(3000);
    expect(askedMs).toEqual([]);
    somebody = true;
    await vi.advanceTimersByTimeAsync(250);
    expect(askedMs).toHaveLength(1);
  });

  it('stops on abort, triggered or not', async () => {
    const { askedMs, poll, stop } = begin();
    await vi.advanceTimersByTimeAsync(100);
    stop.abort();
    poll.refreshSoon();
    await vi.advanceTimersByTimeAsync(100_000);
    expect(askedMs).toEqual([0]);
  });
});
