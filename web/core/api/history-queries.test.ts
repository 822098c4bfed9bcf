import { QueryClient } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { MINUTE_MS } from '~domain/time.ts';
import { PAGE_SIZE, rangeEventsQuery } from './history-queries.ts';

let stored: { id: string; atMs: number }[];
let sent: number;
let client: QueryClient;
const event = (id: string, minute: number) => ({ id, atMs: minute * MINUTE_MS });

beforeEach(() => {
  client = new QueryClient();
  stored = [event('old', 1), event('boundary', 5), event('recent', 6)];
  vi.stubGlobal('fetch', async (path: string) => {
    const params = new URL(path, 'http://localhost').searchParams;
    const [from, to, start] = [params.get('from') ?? '', params.get('to'), Number(params.get('cursor'))];
    const all = stored
      .filter(({ atMs }) => atMs >= Date.parse(from) && (to === null || atMs < Date.parse(to)))
      .toSorted((a, b) => b.atMs - a.atMs);
    const end = start + PAGE_SIZE;
    const events = all.slice(start, end);
    sent += events.length;
    return Response.json({ events, next: end < all.length ? String(end) : null, unreadable: 0 });
  });
});
afterEach(() => void vi.unstubAllGlobals());

function load(tail: string, settledMinute: number) {
  sent = 0;
  const range = { fromMs: 0, toMs: null, tail, settledMs: settledMinute * MINUTE_MS };
  return client.fetchQuery(rangeEventsQuery('prod', range));
}

it('fetches only the recent events again, including late and edited ones', async () => {
  await load('a', 5);
  stored = [event('old', 1), event('boundary', 5), event('late', 5.5), event('edited', 6), event('new', 7)];
  expect((await load('b', 5)).items).toEqual(stored.toReversed());
  expect(sent).toBe(4);
});

it('finds changes to settled events at the next step', async () => {
  await load('a', 5);
  stored = [event('edited', 1), event('late', 2), event('recent', 11)];
  expect((await load('a', 10)).items).toEqual(stored.toReversed());
});

it.each([
  ['recent', 7],
  ['settled', 2],
])('reports the cut, and leaves no hole, if there are too many %s events', async (_name, minute) => {
  stored.push(...Array.from({ length: 5001 }, () => event('burst', minute)));
  const { items, cutAtMs } = await load('a', 5);
  expect([cutAtMs, items.at(-1)?.atMs]).toEqual([minute * MINUTE_MS, minute * MINUTE_MS]);
});
