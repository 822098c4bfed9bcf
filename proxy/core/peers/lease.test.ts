import { beforeEach, describe, expect, it } from 'vitest';
import type { StoreFailure, StoreResult } from '../history/store.ts';
import { err, ok } from '../util/result.ts';
import { HEARTBEAT_MS, type LeaseHolder, LEASE_MS, type Lease, createLease } from './lease.ts';

/** An in-memory lease row, with a clock that the tests advance. */
let row: { holder: string; untilMs: number } | null;
let nowMs: number;
let isAway: boolean;
/** Names of the proxies that cannot write because a newer version migrated the schema. */
let outdated: readonly string[];
const AWAY: StoreFailure = { kind: 'cannot-open', message: 'it does not answer' };

beforeEach(() => {
  [row, nowMs, isAway, outdated] = [null, 0, false, []];
});

type Proxy = { turns: string[]; lease: Lease; isFrozen: boolean };

function proxy(name: string): Proxy {
  const turns: string[] = [];
  let runs = 0;
  const lease = createLease({
    async renew(run): StoreResult<boolean> {
      if (isAway) return err(AWAY);
      if (row?.holder !== run || outdated.includes(name)) return ok(false);
      row.untilMs = nowMs + LEASE_MS;
      return ok(true);
    },
    async acquire(run, replaces): StoreResult<LeaseHolder> {
      if (isAway) return err(AWAY);
      const hasRunOut = row !== null && row.untilMs < nowMs;
      if (row !== null && !hasRunOut) return ok('another');
      if ((hasRunOut && !replaces) || outdated.includes(name)) return ok('nobody');
      row = { holder: run, untilMs: nowMs + LEASE_MS };
      return ok('us');
    },
    newRun: () => `${name}-${(runs += 1)}`,
    monotonicMs: () => nowMs,
    onRoleChange: (role) => turns.push(role.kind),
  });
  return { turns, lease, isFrozen: false };
}

async function pass(ms: number, proxies: readonly Proxy[]): Promise<void> {
  for (const endMs = nowMs + ms; nowMs < endMs; nowMs += HEARTBEAT_MS)
    for (const { lease, isFrozen } of proxies) if (!isFrozen) await lease.heartbeat();
}
const kinds = (proxies: readonly Proxy[]) => proxies.map(({ lease }) => lease.role()?.kind);

describe('several proxies on one database', () => {
  let all: [Proxy, Proxy, Proxy];
  beforeEach(async () => {
    all = [proxy('a'), proxy('b'), proxy('c')];
    await pass(HEARTBEAT_MS, all);
  });

  it('keep the same leader while it is running', async () => {
    await pass(60_000, all);
    expect(all.map(({ turns }) => turns)).toEqual([['leads'], ['follows'], ['follows']]);
  });

  it('replace a frozen leader within 3 s, which then becomes a follower', async () => {
    all[0].isFrozen = true;
    await pass(3000, all);
    expect(kinds(all)).toEqual(['leads', 'leads', 'follows']);
    expect(row?.holder).toMatch(/^b/);
    all[0].isFrozen = false;
    await pass(HEARTBEAT_MS, all);
    expect(kinds(all)).toEqual(['follows', 'leads', 'follows']);
  });

  it('poll independently during a database outage, and keep their leader', async () => {
    isAway = true;
    await pass(2000, all);
    expect(kinds(all)).toEqual(['leads', 'follows', 'follows']);
    await pass(10_000, all);
    expect(kinds(all)).toEqual(['leads', 'alone', 'alone']);
    isAway = false;
    // The order of the heartbeats does not matter.
    await pass(10_000, all.toReversed());
    expect(all.map(({ turns }) => turns)).toEqual([
      ['leads'],
      ['follows', 'alone', 'follows'],
      ['follows', 'alone', 'follows'],
    ]);
  });

  it('elect a new leader if the old one is gone after a database outage', async () => {
    isAway = true;
    await pass(10_000, all);
    all[0].isFrozen = true;
    isAway = false;
    await pass(2000, all);
    expect(kinds(all)).toEqual(['leads', 'alone', 'alone']);
    await pass(2000, all);
    expect(kinds(all)).toEqual(['leads', 'leads', 'follows']);
  });

  it('replace an outdated leader, and poll independently if all are outdated', async () => {
    outdated = ['a', 'b'];
    await pass(3000, all);
    expect(kinds(all)).toEqual(['follows', 'follows', 'leads']);
    outdated = ['a', 'b', 'c'];
    await pass(8000, all);
    expect(all.map(({ lease }) => lease.role())).toMatchObject(
      all.map(() => ({ kind: 'alone', isDatabaseDown: false })),
    );
    outdated = ['a', 'b'];
    await pass(2000, all);
    expect(kinds(all)).toEqual(['follows', 'follows', 'leads']);
  });
});

it('a proxy that starts without the database runs alone, then leads once it connects', async () => {
  isAway = true;
  const only = [proxy('a')];
  await pass(HEARTBEAT_MS, only);
  expect(kinds(only)).toEqual(['alone']);
  isAway = false;
  await pass(HEARTBEAT_MS, only);
  expect(kinds(only)).toEqual(['leads']);
});
