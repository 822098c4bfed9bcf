/**
 * Elects the proxy that polls the clusters. The leader holds a lease: a row that it renews twice a second and
 * that expires by the database's clock. An advisory lock would be simpler, but a frozen process would hold
 * its connection, and thus the lock, indefinitely.
 */

import type { StoreResult } from '../history/store.ts';

/**
 * The role of this proxy. The leader polls, records and shares its state, and followers serve that state.
 * Without a leader, a proxy is `alone` and polls without recording. This happens when the database is
 * unreachable or no proxy may hold the lease.
 * `run` is a unique ID for each period of polling.
 */
export type PeerRole =
  | { kind: 'leads'; run: string }
  | { kind: 'follows' }
  | { kind: 'alone'; run: string; isDatabaseDown: boolean };

/** The current holder of a lease. `nobody` means that the lease has expired. */
export type LeaseHolder = 'us' | 'another' | 'nobody';

export const LEASE_MS = 2000;
export const HEARTBEAT_MS = 500;
/** A follower starts polling after this long without a leader, which exceeds a normal restart or failover. */
const ALONE_AFTER_MS = 3000;

export type LeaseDeps = {
  /** Renews the lease. Returns false if the run has lost it. */
  renew(run: string): StoreResult<boolean>;
  /** Acquires the lease if it has never been held, or if it has expired and `replaces` is true. */
  acquire(run: string, replaces: boolean): StoreResult<LeaseHolder>;
  newRun(): string;
  /** Monotonic clock. */
  monotonicMs(): number;
  onRoleChange(role: PeerRole): void;
};

export type Lease = {
  /** Null until the first heartbeat completes. */
  role(): PeerRole | null;
  /** Call every `HEARTBEAT_MS`, never concurrently. */
  heartbeat(): Promise<void>;
};

export function createLease({ renew, acquire, newRun, monotonicMs, onRoleChange }: LeaseDeps): Lease {
  let role: PeerRole | null = null;
  let isDatabaseDown = false;
  /** When the database last became reachable again. */
  let backAtMs = Number.NEGATIVE_INFINITY;
  /** The time at which the lease became vacant or unreadable. Null while it has a holder. */
  let leaderlessSinceMs: number | null = null;

  const setRole = (next: PeerRole): void => {
    role = next;
    onRoleChange(next);
  };
  const setDatabaseDown = (isDown: boolean): void => {
    if (isDatabaseDown && !isDown) [backAtMs, leaderlessSinceMs] = [monotonicMs(), null];
    isDatabaseDown = isDown;
  };

  return {
    role: () => role,
    async heartbeat() {
      if (role?.kind === 'leads') {
        const renewed = await renew(role.run);
        // During a database outage, the leader continues and buffers its history. The buffer is written later
        // unless another proxy takes over.
        if (!renewed.ok) return;
        if (!renewed.value) setRole({ kind: 'follows' });
        return;
      }
      const run = newRun();
      // After an outage, the previous leader gets time to renew first, because it has the buffered history.
      const isBack = !isDatabaseDown && monotonicMs() - backAtMs >= LEASE_MS;
      const taken = await acquire(run, isBack);
      setDatabaseDown(!taken.ok);
      if (taken.ok && taken.value !== 'nobody') {
        leaderlessSinceMs = null;
        if (taken.value === 'us') setRole({ kind: 'leads', run });
        else if (role?.kind !== 'follows') setRole({ kind: 'follows' });
        return;
      }
      leaderlessSinceMs ??= monotonicMs();
      const isLong = role === null || monotonicMs() - leaderlessSinceMs >= ALONE_AFTER_MS;
      const isKnown = role?.kind === 'alone' && role.isDatabaseDown === isDatabaseDown;
      if (isLong && !isKnown) setRole({ kind: 'alone', run, isDatabaseDown });
    },
  };
}
