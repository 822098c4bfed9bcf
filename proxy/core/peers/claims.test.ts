import { beforeEach, expect, it } from 'vitest';
import { ok } from '../util/result.ts';
import { createClaims } from './claims.ts';
import { LEASE_MS } from './lease.ts';

/** In-memory lease rows, with a clock that the tests advance. */
let rows: Map<string, { holder: string; untilMs: number }>;
let nowMs: number;
beforeEach(() => {
  [rows, nowMs] = [new Map(), 0];
});

const open = (holder: string) =>
  createClaims(
    {
      async renew(of, names) {
        const heldRows = [...rows].filter(([name, row]) => row.holder === of && names.includes(name));
        for (const [, row] of heldRows) row.untilMs = nowMs + LEASE_MS;
        return ok(heldRows.map(([name]) => name));
      },
      async acquire(name, by) {
        const row = rows.get(name);
        if (row !== undefined && row.untilMs >= nowMs) return ok('another');
        rows.set(name, { holder: by, untilMs: nowMs + LEASE_MS });
        return ok('us');
      },
      async drop(name, by) {
        if (rows.get(name)?.holder === by) rows.delete(name);
        return ok(undefined);
      },
    },
    holder,
    () => nowMs,
  );

it('a claim is exclusive until its holder misses the lease renewal', async () => {
  const [one, other] = [open('one'), open('other')];
  expect(await one.claim('a')).toBe(true);
  expect(await other.claim('a')).toBe(false);
  for (let beats = 0; beats < 10; beats += 1) {
    nowMs += 500;
    await one.heartbeat();
  }
  expect([one.has('a'), await other.claim('a')]).toEqual([true, false]);

  nowMs += LEASE_MS + 1;
  expect(one.has('a')).toBe(false);
  expect(await other.claim('a')).toBe(true);
  await one.heartbeat();
  expect([one.has('a'), await one.claim('a')]).toEqual([false, false]);
  other.release('a');
  expect(rows.size).toBe(0);
});

it('one of two overlapping claimAll calls wins, and the other is rolled back', async () => {
  const [one, other] = [open('one'), open('other')];
  expect(await Promise.all([one.claimAll(['c', 'b']), other.claimAll(['b', 'c', 'a'])])).toEqual([
    true,
    false,
  ]);
  expect(await Promise.all(['a', 'b', 'c'].map(async (name) => one.claim(name)))).toEqual([true, true, true]);
  // A failed `claimAll` does not release claims that were already held.
  expect(await other.claim('d')).toBe(true);
  expect([await other.claimAll(['a', 'd']), other.has('d')]).toEqual([false, true]);
});
