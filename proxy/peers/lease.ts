/**
 * Elects the proxy that polls the clusters. The leader holds a lease: a row that it renews twice a second and
 * that expires by the database's clock. An advisory lock would be simpler, but a frozen process would hold
 * its connection, and thus the lock, indefinitely.
 */
import type { Stored } from '../history/store.ts';

/**
 * A leader polls, records and shares its state, and a follower serves that state. Without a leader, a proxy
 * is `alone` and polls without recording, either because the database is unreachable (`isDatabaseDown`) or
 * because no proxy may hold the lease. `run` is unique to each period of polling.
 */
export type Role =
  | { kind: 'leads'; run: string }
  | { kind: 'follows' }
  | { kind: 'alone'; run: string; isAway: boolean };

/** `nobody` means that the lease has expired. */
export type Holder = 'us' | 'another' | 'nobody';

export const LEASE_MS = 2000;
export const BEAT_MS = 500;
/** A follower starts polling after this long without a leader, which exceeds a normal restart or failover. */
const ALONE_AFTER_MS = 3000;

export type LeaseDeps = {
  /** Renews the lease. Returns false if the run has lost it. */
  renew(run: string): Stored<boolean>;
  /** Acquires the lease if it has never been held, or if it has expired and `replaces` is true. */
  take(run: string, replaces: boolean): Stored<Holder>;
  newRun(): string;
  /** Monotonic clock. */
  steadyMs(): number;
  onTurn(role: Role): void;
};

export type Lease = {
  /** Null until the first heartbeat completes. */
  role(): Role | null;
  /** Call every `HEARTBEAT_MS`, never concurrently. */
  beat(): Promise<void>;
};

export function createLease({ renew, take, newRun, steadyMs, onTurn }: LeaseDeps): Lease {
  let role: Role | null = null;
  let isAway = false;
  /** When the database last became reachable again. */
  let backAtMs = Number.NEGATIVE_INFINITY;
  /** Since when the lease has been vacant or unreadable. Null while it has a holder. */
  let untoldSinceMs: number | null = null;

  const turn = (next: Role): void => {
    role = next;
    onTurn(next);
  };
  const noteAway = (isSo: boolean): void => {
    if (isAway && !isSo) [backAtMs, untoldSinceMs] = [steadyMs(), null];
    isAway = isSo;
  };

  return {
    role: () => role,
    async beat() {
      if (role?.kind === 'leads') {
        const renewed = await renew(role.run);
        // During a database outage, the leader continues and buffers its history. The buffer is written later
        // unless another proxy takes over.
        if (!renewed.ok) return;
        if (!renewed.value) turn({ kind: 'follows' });
        return;
      }
      const run = newRun();
      // After an outage, the previous leader gets time to renew first, because it has the buffered history.
      const isBack = !isAway && steadyMs() - backAtMs >= LEASE_MS;
      const taken = await take(run, isBack);
      noteAway(!taken.ok);
      if (taken.ok && taken.value !== 'nobody') {
        untoldSinceMs = null;
        if (taken.value === 'us') turn({ kind: 'leads', run });
        else if (role?.kind !== 'follows') turn({ kind: 'follows' });
        return;
      }
      untoldSinceMs ??= steadyMs();
      const isLong = role === null || steadyMs() - untoldSinceMs >= ALONE_AFTER_MS;
      const isKnown = role?.kind === 'alone' && role.isAway === isAway;
      if (isLong && !isKnown) turn({ kind: 'alone', run, isAway });
    },
  };
}
