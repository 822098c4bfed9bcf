import { afterEach, expect, it, vi } from 'vitest';
import { send } from './actions.ts';

afterEach(() => vi.unstubAllGlobals());

/** Sends the writes in order, and returns whether the last one had the key of the first. */
async function reusesKey(...writes: [name: string, outcome: 'lost' | 'answered'][]): Promise<boolean> {
  const keys: unknown[] = [];
  for (const [name, outcome] of writes) {
    vi.stubGlobal('fetch', async (_path: string, { headers }: RequestInit) => {
      keys.push(new Headers(headers).get('idempotency-key'));
      if (outcome === 'lost') throw new TypeError('Failed to fetch');
      return Response.json({});
    });
    await send('POST', '/api/tokens', { name }).catch(() => null);
  }
  return keys[0] === keys.at(-1);
}

it('retries a write whose response was lost with the same key', async () => {
  expect(await reusesKey(['a', 'lost'], ['a', 'lost'], ['a', 'answered'])).toBe(true);
});

it('uses a new key after a success, or after another write', async () => {
  expect(await reusesKey(['a', 'answered'], ['a', 'answered'])).toBe(false);
  expect(await reusesKey(['a', 'lost'], ['b', 'answered'], ['a', 'answered'])).toBe(false);
});
