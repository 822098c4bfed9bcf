import { expect, it, vi } from 'vitest';
import { z } from 'zod';
import { ok } from '#core/util/result.ts';
import type { LxdClient } from '../client.ts';
import { createLongListReader } from './long-list.ts';

function start() {
  const strip = vi.fn<(entry: unknown) => object>(Object);
  const reader = createLongListReader(
    '/list',
    z.object({ name: z.string(), size: z.number().optional() }),
    strip,
  );
  let json = Buffer.alloc(0);
  const client: Pick<LxdClient, 'get'> = {
    get: async (_origin, _path, { shortener }) =>
      ok({ body: shortener?.()(json) ?? json, status: 200, contentType: '', etag: null, date: null, ms: 1 }),
  };
  const readList = async (...metadata: unknown[]) => {
    json = Buffer.from(JSON.stringify({ type: 'sync', metadata }));
    const response = await reader(client, 'https://node-1', { deadlineMs: 1000 });
    if (!response.ok) throw new Error(response.error.message);
    return response.value;
  };
  return { strip, readList };
}

it('parses only the entries that have changed', async () => {
  const { strip, readList } = start();
  const before = await readList({ name: 'a' }, { name: 'b' }, { name: 'c' });
  const after = await readList({ name: 'b', size: 1 }, { name: 'a' });
  expect(after.value).toEqual([{ name: 'b', size: 1 }, { name: 'a' }]);
  expect(after.value[1]).toBe(before.value[0]);
  expect(strip).toHaveBeenCalledTimes(4);
});

it('returns the same array for an unchanged list', async () => {
  const { readList } = start();
  expect((await readList({ name: 'a' })).value).toBe((await readList({ name: 'a' })).value);
});

it('keeps the valid parts of an invalid entry, and reports the fault on every read', async () => {
  const { readList } = start();
  for (const name of ['a', 'b']) {
    const { value, leftOut } = await readList({ name }, { name: 'c', size: 'large' }, { size: 1 }, 'text');
    expect(value).toEqual([{ name }, { name: 'c' }]);
    expect(leftOut?.message).toContain('metadata.1.size');
  }
});
