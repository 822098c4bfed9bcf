import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { newId } from './new-id.ts';

it('returns a unique UUID on each call', () => {
  const ids = Array.from({ length: 100 }, newId);
  expect(ids.filter((id) => !z.safeParse(z.uuid(), id).success)).toEqual([]);
  expect(new Set(ids).size).toBe(ids.length);
});
