import { expect, it } from 'vitest';
import { createResponseCache } from './cache.ts';

const TTL_MS = 2000;

function start(maxEntries = 10, maxBytes = 1000) {
  let nowMs = 1_000_000;
  const asked: string[] = [];
  const cache = createResponseCache<string>(
    { maxEntries, maxBytes },
    (answer) => answer.length,
    () => nowMs,
  );
  return {
    asked,
    cache,
    advance: (ms: number) => {
      nowMs += ms;
    },
    get: (key: string, answer: Promise<string> = Promise.resolve(key), ttlMs = TTL_MS) =>
      cache.get(key, {
        load() {
          asked.push(key);
          return answer;
        },
        ttlMsOf: () => ttlMs,
      }),
  };
}

it('shares one fetch among identical concurrent requests, however slow', async () => {
  const { get, asked, advance } = start();
  const { promise, resolve } = Promise.withResolvers<string>();
  const all = [get('a', promise)];
  advance(TTL_MS * 100);
  all.push(get('a'), get('a'));
  resolve('answer');
  expect(await Promise.all(all)).toEqual(['answer', 'answer', 'answer']);
  expect(asked).toEqual(['a']);
});

it('caches a response until its TTL expires, then refetches', async () => {
  const { get, asked, advance, cache } = start();
  await get('a');
  advance(TTL_MS - 1);
  expect(cache.has('a')).toBe(true);
  await get('a');
  expect(asked).toEqual(['a']);
  advance(1);
  expect(cache.has('a')).toBe(false);
  await get('a');
  expect(asked).toEqual(['a', 'a']);
});

it('applies a separate TTL to each response', async () => {
  const { get, advance, cache } = start();
  await Promise.all([get('a'), get('b', Promise.resolve('b'), TTL_MS * 30)]);
  advance(TTL_MS);
  expect([cache.has('a'), cache.has('b')]).toEqual([false, true]);
  advance(TTL_MS * 29);
  expect(cache.has('b')).toBe(false);
});

it('caches different requests separately', async () => {
  const { get } = start();
  expect(await Promise.all([get('a'), get('b')])).toEqual(['a', 'b']);
});

it('discards a cached response after the clock is set backwards', async () => {
  const { get, asked, advance } = start();
  await get('a');
  advance(-3_600_000);
  await get('a');
  expect(asked).toEqual(['a', 'a']);
});

it('evicts the oldest entry when full', async () => {
  const { get, asked } = start(2);
  for (const key of ['a', 'b', 'c', 'b', 'c']) await get(key);
  expect(asked).toEqual(['a', 'b', 'c']);
  await get('a');
  expect(asked).toEqual(['a', 'b', 'c', 'a']);
});

it('evicts the oldest entries at the byte limit and skips oversized responses', async () => {
  const { get, cache } = start(10, 10);
  await get('a', Promise.resolve('12345'));
  await get('b', Promise.resolve('12345'));
  expect([cache.has('a'), cache.has('b')]).toEqual([true, true]);
  await get('c', Promise.resolve('1'));
  expect([cache.has('a'), cache.has('b'), cache.has('c')]).toEqual([false, true, true]);
  expect(await get('d', Promise.resolve('12345678901'))).toBe('12345678901');
  expect([cache.has('b'), cache.has('c'), cache.has('d')]).toEqual([false, false, false]);
});
