import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { pollFrames } from './poll-frames.ts';

const fetched = vi.fn<typeof fetch>();
let closed: AbortController;
let heard: string[];

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('fetch', fetched);
  closed = new AbortController();
  heard = [];
});
afterEach(() => {
  closed.abort();
  fetched.mockReset();
  vi.useRealTimers();
});

const begin = (): Promise<void> =>
  pollFrames('/api/stream?cluster=prod', (event, data) => heard.push(`${event} ${data}`), closed.signal);

it('emits the frames of each response, and resumes from the last event ID', async () => {
  fetched.mockImplementation(
    async () => new Response('event: hello\ndata: {"a":": b"}\n\nevent: view\nid: run/prod/7\ndata: 1\n\n'),
  );
  const done = begin();
  await vi.advanceTimersByTimeAsync(0);
  expect(heard).toEqual(['hello {"a":": b"}', 'view 1']);
  await vi.advanceTimersByTimeAsync(2000);
  expect(fetched.mock.calls.map(([url, options]) => [url, options?.headers])).toEqual([
    ['/api/stream?cluster=prod&once=1', { 'last-event-id': '' }],
    ['/api/stream?cluster=prod&once=1', { 'last-event-id': 'run/prod/7' }],
  ]);
  closed.abort();
  await vi.advanceTimersByTimeAsync(10_000);
  await done;
  expect(fetched).toHaveBeenCalledTimes(2);
});

it.each([
  ['no answer', () => Promise.reject(new TypeError('failed'))],
  ['a 401 response', () => Promise.resolve(new Response('', { status: 401 }))],
])('stops polling and rejects after %s', async (_what, answer) => {
  fetched.mockImplementation(answer);
  await expect(begin()).rejects.toThrow();
  expect(fetched).toHaveBeenCalledOnce();
});
