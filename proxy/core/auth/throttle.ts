/**
 * Slows password guessing with exponential backoff per address and per account. The account delay stays
 * short, because an attacker who knows a user name could otherwise lock that user out.
 */

import { boundedMap } from '../domain/bounded-map.ts';
import { type Result, err, ok } from '../util/result.ts';
import { clientNetworkOf } from './client-address.ts';

/** The number of failures before delays start. */
const FREE_FAILURES = 5;
const FIRST_WAIT_MS = 1000;
const MAX_WAIT_MS = { address: 15 * 60_000, account: 30_000 } as const;
/** The count resets after this long without a failure. */
const RESET_AFTER_MS = 60 * 60_000;
/** Maximum number of tracked addresses, and of accounts. The least recently used entry is evicted. */
const MAX_BUCKETS = 10_000;
/**
 * A successful login clears that user's failures from the address's count. This limits how many user names
 * are tracked per address for that purpose.
 */
const MAX_NAMES = 64;

type Bucket = { failures: number; lastAtMs: number; byName: Map<string, number> };
type Kind = keyof typeof MAX_WAIT_MS;

export type Attempt = {
  /** Clears the failures recorded for this user name. */
  succeeded(): void;
  /** Cancels an attempt whose password was never checked. */
  withdrawn(): void;
};

export type Throttle = {
  /**
   * Counts the attempt as a failure up front, so parallel requests cannot bypass the limit. If the attempt is
   * throttled, the error is the time to wait in ms.
   */
  admit(name: string, address: string): Result<Attempt, number>;
};

export function createThrottle(now: () => number): Throttle {
  const bucketsByKind = {
    address: boundedMap<Bucket>(MAX_BUCKETS),
    account: boundedMap<Bucket>(MAX_BUCKETS),
  };

  const bucketOf = (kind: Kind, key: string): Bucket => {
    const buckets = bucketsByKind[kind];
    const existing = buckets.peek(key);
    // Clamp to now, so that a clock that was set back does not extend the delay.
    if (existing !== undefined) existing.lastAtMs = Math.min(existing.lastAtMs, now());
    const isStale = existing === undefined || now() - existing.lastAtMs > RESET_AFTER_MS;
    return isStale ? { failures: 0, lastAtMs: 0, byName: new Map() } : existing;
  };
  const waitOf = (kind: Kind, { failures, lastAtMs }: Bucket): number => {
    if (failures < FREE_FAILURES) return 0;
    const wait = Math.min(FIRST_WAIT_MS * 2 ** (failures - FREE_FAILURES), MAX_WAIT_MS[kind]);
    return Math.max(0, lastAtMs + wait - now());
  };
  const put = (kind: Kind, key: string, bucket: Bucket): void => {
    if (bucket.failures > 0) bucketsByKind[kind].set(key, bucket);
    else bucketsByKind[kind].delete(key);
  };
  const count = (kind: Kind, key: string, name: string): void => {
    const { failures, byName } = bucketOf(kind, key);
    if (byName.size < MAX_NAMES || byName.has(name)) byName.set(name, (byName.get(name) ?? 0) + 1);
    put(kind, key, { failures: failures + 1, lastAtMs: now(), byName });
  };
  const removeFailures = (kind: Kind, key: string, name: string, howMany: number): void => {
    const { failures, lastAtMs, byName } = bucketOf(kind, key);
    const own = byName.get(name) ?? 0;
    const taken = Math.min(own, howMany);
    if (own > taken) byName.set(name, own - taken);
    else byName.delete(name);
    put(kind, key, { failures: failures - taken, lastAtMs, byName });
  };

  return {
    admit(name, address) {
      const buckets = [
        ['address', clientNetworkOf(address)],
        ['account', name],
      ] as const;
      const waits = buckets.map(([kind, key]) => waitOf(kind, bucketOf(kind, key)));
      const waitMs = Math.max(...waits);
      if (waitMs > 0) return err(waitMs);
      for (const [kind, key] of buckets) count(kind, key, name);
      const forgive = (howMany: number): void => {
        for (const [kind, key] of buckets) removeFailures(kind, key, name, howMany);
      };
      return ok({
        succeeded: () => forgive(Number.POSITIVE_INFINITY),
        withdrawn: () => forgive(1),
      });
    },
  };
}
