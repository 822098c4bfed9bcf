/**
 * Reads the member list from whichever server returns it first. A member that is cut off from its cluster still
 * responds, so the first server to respond may be unable to return the list.
 */

import type { GetOptions, LxdClient } from '#core/lxd/client.ts';
import { fetchMembers } from '#core/lxd/read/cluster.ts';

type Attempt = { origin: string; list: Awaited<ReturnType<typeof fetchMembers>> };

export type MemberListRace = {
  /** Asks a server that has responded, unless the result is already known. */
  ask(origin: string): void;
  /** Signals that no other server will be asked. */
  close(): Promise<void>;
  /** Resolves to the first successful attempt, or to the first attempt if all fail. Null if there was none. */
  result: Promise<Attempt | null>;
};

export function raceForMemberList(client: LxdClient, options: GetOptions): MemberListRace {
  const { promise: result, resolve } = Promise.withResolvers<Attempt | null>();
  const attempts: Promise<Attempt>[] = [];
  let isOpen = true;

  async function attempt(origin: string): Promise<Attempt> {
    const list = await fetchMembers(client, origin, options);
    if (list.ok) {
      isOpen = false;
      resolve({ origin, list });
    }
    return { origin, list };
  }

  return {
    ask(origin) {
      if (isOpen) attempts.push(attempt(origin));
    },
    async close() {
      isOpen = false;
      const [first = null] = await Promise.all(attempts);
      resolve(first);
    },
    result,
  };
}
