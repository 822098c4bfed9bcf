/** Per-task leases, which ensure that only one proxy handles a task such as a running action. */
import type { PeerDatabase } from './database.ts';
import { LEASE_MS } from './lease.ts';

export type Claims = {
  /** Resolves to false if another proxy holds the claim or the database is unreachable. */
  claim(name: string): Promise<boolean>;
  /** Acquires all of the claims. On failure, releases those that this call acquired. */
  claimAll(names: readonly string[]): Promise<boolean>;
  /**
   * Check this before continuing, because the claim can expire while the process is frozen. A disconnected
   * proxy cannot write anyway.
   */
  has(name: string): boolean;
  settle(name: string): void;
};

/** `holder` is the ID of this process. Call `heartbeat` as often as for the polling lease. */
export function createClaims(
  database: Pick<PeerDatabase, 'renew' | 'take' | 'drop'>,
  holder: string,
  steadyMs: () => number,
): Claims & { beat(): Promise<void> } {
  /** Local expiry time by claim name. */
  const held = new Map<string, number>();
  const has = (name: string): boolean => steadyMs() < (held.get(name) ?? Number.NEGATIVE_INFINITY);
  const claim = async (name: string): Promise<boolean> => {
    if (has(name)) return true;
    const askedMs = steadyMs();
    const taken = await database.take(name, holder, true);
    if (taken.ok && taken.value === 'us') held.set(name, askedMs + LEASE_MS);
    return has(name);
  };
  const settle = (name: string): void => {
    held.delete(name);
    void database.drop(name, holder);
  };
  return {
    has,
    claim,
    settle,
    async claimAll(names) {
      const taken: string[] = [];
      // Acquire in a fixed order, so that one of two competing proxies gets all of its claims.
      for (const name of names.toSorted()) {
        const isNew = !has(name);
        if (!(await claim(name))) {
          for (const each of taken) settle(each);
          return false;
        }
        if (isNew) taken.push(name);
      }
      return true;
    },
    async beat() {
      const names = [...held.keys()];
      if (names.length === 0) return;
      const askedMs = steadyMs();
      const renewed = await database.renew(holder, names);
      for (const name of names) {
        // The claim may have been released in the meantime.
        if (!held.has(name)) continue;
        if (!renewed.ok || renewed.value.includes(name)) held.set(name, askedMs + LEASE_MS);
        else held.delete(name);
      }
    },
  };
}
