import { beforeEach, describe, expect, it, vi } from 'vitest';
import { sleep, systemClock } from '#core/util/clock.ts';
import { createPollEach } from './poll-each.ts';

const EVERY_MS = 10_000;
const PROBE_MS = 2000;

beforeEach(() => vi.useFakeTimers());

/** Simulates members that respond to a probe now and then every 2 s. */
function begin(
  names: string[],
  ask: (name: string) => Promise<boolean> = async () => true,
  { questions = 1, probeIntervalMs = PROBE_MS } = {},
) {
  const stop = new AbortController();
  const asked: { name: string; atMs: number }[] = [];
  const startedMs = Date.now();
  const rounds = createPollEach({
    queries: Array.from({ length: questions }, () => ({
      isSupported: ({ url }) => url !== 'too old',
      run({ url: name }) {
        asked.push({ name, atMs: Date.now() - startedMs });
        return ask(name);
      },
      everyMs: () => EVERY_MS,
    })),
    answering: () => names.map((url) => ({ url })),
    probeIntervalMs,
    clock: systemClock,
    random: () => 0.5,
    signal: stop.signal,
  });
  const probe = () => {
    for (const url of names) rounds.onProbeResponse({ url });
  };
  probe();
  setInterval(probe, probeIntervalMs);
  return { asked, rounds, stop, of: (name: string) => asked.filter((each) => each.name === name).length };
}

const slowly = () => sleep(systemClock, 100).then(() => true);

describe('per-member polls', () => {
  it('poll all eligible members at once, then at the interval regardless of latency', async () => {
    const { of, asked } = begin(['a', 'b', 'too old'], slowly);
    await vi.advanceTimersByTimeAsync(23_000);
    expect(asked.map(({ atMs }) => atMs)).toEqual([0, 0, 10_000, 10_000, 20_000, 20_000]);
    expect([of('a'), of('b'), of('too old')]).toEqual([3, 3, 0]);
  });

  it('poll 1,000 members at most 64 at a time', async () => {
    const { asked } = begin(
      Array.from({ length: 1000 }, (_, index) => `node-${index}`),
      slowly,
    );
    await vi.advanceTimersByTimeAsync(2500);
    expect(asked).toHaveLength(1000);
    const together = Map.groupBy(asked, ({ atMs }) => atMs);
    expect(Math.max(...[...together.values()].map(({ length }) => length))).toBe(64);
  });

  it('send requests to a member sequentially', async () => {
    const { asked } = begin(['a'], slowly, { questions: 3 });
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked.map(({ atMs }) => atMs)).toEqual([0, 100, 200]);
  });

  it('keep their interval when probes are minutes apart', async () => {
    const { asked } = begin(['a'], slowly, { probeIntervalMs: 300_000 });
    await vi.advanceTimersByTimeAsync(23_000);
    expect(asked.map(({ atMs }) => atMs)).toEqual([0, 10_000, 20_000]);
  });

  it('skip a member with a pending request', async () => {
    const { of } = begin(['hangs', 'well'], (name) =>
      name === 'hangs' ? new Promise(() => {}) : Promise.resolve(true),
    );
    await vi.advanceTimersByTimeAsync(60_000);
    expect(of('hangs')).toBe(1);
    expect(of('well')).toBeGreaterThan(4);
  });

  it('retry a failed member early', async () => {
    const { of } = begin(['silent', 'well'], async (name) => name === 'well');
    await vi.advanceTimersByTimeAsync(22_000);
    expect([of('silent'), of('well')]).toEqual([6, 3]);
  });

  it('poll a new or returning member immediately', async () => {
    const { of, rounds } = begin(['a']);
    await vi.advanceTimersByTimeAsync(3000);
    rounds.onProbeResponse({ url: 'b' });
    await vi.advanceTimersByTimeAsync(0);
    expect(of('b')).toBe(1);
    rounds.forget('b');
    rounds.onProbeResponse({ url: 'b' });
    await vi.advanceTimersByTimeAsync(0);
    expect(of('b')).toBe(2);
  });

  it('keep their interval when the clock is set back an hour', async () => {
    const { of } = begin(['a']);
    await vi.advanceTimersByTimeAsync(3000);
    vi.setSystemTime(Date.now() - 3_600_000);
    await vi.advanceTimersByTimeAsync(25_000);
    expect(of('a')).toBeGreaterThan(2);
  });

  it('can be triggered early, and stop on abort', async () => {
    const { of, rounds, stop } = begin(['a']);
    await vi.advanceTimersByTimeAsync(500);
    rounds.refreshSoon();
    await vi.advanceTimersByTimeAsync(PROBE_MS);
    expect(of('a')).toBe(2);
    stop.abort();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(of('a')).toBe(2);
  });
});
