/** The pools whose usage a member failed to report, with the last figures that it did report. */

import type { PoolUsage } from '#core/lxd/read/pools.ts';
import type { Failure } from '#core/wire/snapshot.ts';

export type UnreadPool = {
  /** The first of the consecutive failures, and when its request was sent. */
  failure: Failure;
  sinceMs: number;
  last: { usage: PoolUsage; atMs: number } | null;
};

export type UnreadPools = Readonly<Record<string, UnreadPool>>;

export const NO_UNREAD_POOLS: UnreadPools = {};

/** `failures` are those of one round of requests. Returns `before` if the same pools are failing. */
export function nextUnreadPools(
  before: UnreadPools,
  failures: ReadonlyMap<string, Omit<UnreadPool, 'last'>>,
  lastOf: (pool: string) => UnreadPool['last'],
): UnreadPools {
  const known = new Map(Object.entries(before));
  if (known.size === failures.size && [...failures.keys()].every((name) => known.has(name))) return before;
  return Object.fromEntries(
    [...failures].map(([name, failed]) => [name, known.get(name) ?? { ...failed, last: lastOf(name) }]),
  );
}

/** Returns the name of a pool that does not respond, as opposed to one that returns an error. */
export const hungPoolOf = (pools: UnreadPools): string | undefined =>
  Object.entries(pools).find(([, { failure }]) => failure.kind === 'timeout')?.[0];
