import { expect, it, vi } from 'vitest';
import { waitForAddress } from './listen-address.ts';

function wait(codes: (string | null)[], signal = new AbortController().signal) {
  const warn = vi.fn<(...args: unknown[]) => void>();
  const tryListen = vi.fn<() => Promise<string | null>>(async () => codes.shift() ?? null);
  return { warn, tryListen, done: waitForAddress('board', { log: { warn }, signal, tryListen, everyMs: 1 }) };
}

it('retries until the name resolves and the address is up, and logs one line', async () => {
  const { warn, tryListen, done } = wait(['EAI_AGAIN', 'ENOTFOUND', 'EADDRNOTAVAIL', null]);
  await done;
  expect(tryListen).toHaveBeenCalledTimes(4);
  expect(warn.mock.calls).toEqual([
    [{ host: 'board', code: 'EAI_AGAIN' }, expect.stringContaining('retrying')],
  ]);
});

it.each([null, 'EACCES'])('does not wait after the result %s', async (code) => {
  const { warn, tryListen, done } = wait([code]);
  await done;
  expect([tryListen.mock.calls.length, warn.mock.calls.length]).toEqual([1, 0]);
});

it('stops waiting when aborted', async () => {
  const stopping = new AbortController();
  const { done } = wait(['EADDRNOTAVAIL'], stopping.signal);
  stopping.abort();
  await expect(done).rejects.toMatchObject({ name: 'AbortError' });
});
