/** Per-task leases, which ensure that only one proxy handles a task such as a running action. */

import type { PeerDatabase } from './database.ts';
import { LEASE_MS } from './lease.ts';

export type Claims = {
  /** Resolves to false if another proxy holds the claim or the database is unreachable. */
  claim(name: string): Promise<boolean>;
  /** Acquires all of the claims. On failure, releases those that this call acquired. */
  claimAll(names: readonly string[]): Promise<boolean>;
  /**
   * Returns true while this proxy holds the claim. Check it before each step, because a claim can expire
   * while the process is frozen. It may stay true without a database connection, but the proxy then cannot
   * write anyway.
   */
  has(name: string): boolean;
  release(name: string): void;
};

/** `holder` is the ID of this process. Call `heartbeat` as often as for the polling lease. */
export function createClaims(
  database: Pick<PeerDatabase, 'renew' | 'acquire' | 'drop'>,
  holder: string,
  monotonicMs: () => number,
): Claims & { heartbeat(): Promise<void> } {
  /** Local expiry time by claim name. */
  const held = new Map<string, number>();
  const has = (name: string): boolean => monotonicMs() < (held.get(name) ?? Number.NEGATIVE_INFINITY);
  const claim = async (name: string): Promise<boolean> => {
    if (has(name)) return true;
    const requestedMs = monotonicMs();
    const taken = await database.acquire(name, holder, true);
    if (taken.ok && taken.value === 'us') held.set(name, requestedMs + LEASE_MS);
    return has(name);
  };
  const release = (name: string): void => {
    held.delete(name);
    void database.drop(name, holder);
  };
  return {
    has,
    claim,
    release,
    async claimAll(names) {
      const taken: string[] = [];
      // Acquire in a fixed order, so that one of two competing proxies gets all of its claims.
      for (const name of names.toSorted()) {
        const isNew = !has(name);
        if (!(await claim(name))) {
          for (const each of taken) release(each);
          return false;
        }
        if (isNew) taken.push(name);
      }
      return true;
    },
    async heartbeat() {
      const names = [...held.keys()];
      if (names.length === 0) return;
      const requestedMs = monotonicMs();
      const renewed = await database.renew(holder, names);
      for (const name of names) {
        // The claim may have been released in the meantime.
        if (!held.has(name)) continue;
        if (!renewed.ok || renewed.value.includes(name)) held.set(name, requestedMs + LEASE_MS);
        else held.delete(name);
      }
    },
  };
}
