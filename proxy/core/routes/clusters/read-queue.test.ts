import { expect, it } from 'vitest';
import { ok } from '#core/util/result.ts';
import { createReadQueue } from './read-queue.ts';

function setUp() {
  const queue = createReadQueue<string>({ concurrency: 1, maxJobs: 2 });
  const started: { key: string; signal: AbortSignal; finish(): void }[] = [];
  const ask = (key: string, signal = new AbortController().signal) =>
    queue(
      key,
      signal,
      (own) => new Promise((resolve) => started.push({ key, signal: own, finish: () => resolve(ok(key)) })),
    );
  return { started, ask };
}

it('reads once for equal requests, one at a time, and refuses a long queue', async () => {
  const { started, ask } = setUp();
  const [first, same, second] = [ask('a'), ask('a'), ask('b')];
  expect(await ask('c')).toMatchObject({ error: { kind: 'busy' } });
  expect(started.map(({ key }) => key)).toEqual(['a']);
  started[0]?.finish();
  expect([await first, await same]).toEqual([ok('a'), ok('a')]);
  started[1]?.finish();
  expect(await second).toEqual(ok('b'));
});

it('aborts a read only when its last reader has left', () => {
  const { started, ask } = setUp();
  const readers = [new AbortController(), new AbortController()];
  for (const { signal } of readers) void ask('a', signal);
  const states = readers.map((each) => {
    each.abort();
    return started[0]?.signal.aborted;
  });
  expect(states).toEqual([false, true]);
});
