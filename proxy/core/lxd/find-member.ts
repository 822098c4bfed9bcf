/**
 * Finds a member that does not respond at its listed address. If `cluster.https_address` differs from
 * `core.https_address`, the member list contains only internal addresses, but each member reports its own
 * client addresses.
 */

import type { Clock } from '../util/clock.ts';
import { type Result, err } from '../util/result.ts';
import type { Failure } from '../wire/snapshot.ts';
import type { LxdClient } from './client.ts';
import { originOf } from './endpoints.ts';
import { hedge } from './hedge.ts';
import { type ServerInfo, fetchServer } from './read/cluster.ts';
import type { Fetched } from './read/read.ts';

/** Forwarding through another member takes milliseconds. A frozen member never responds. */
const FORWARDED_TIMEOUT_MS = 3000;
const DIRECT_TIMEOUT_MS = 2000;
/** Maximum number of addresses to try. They are tried in parallel. */
const MAX_ADDRESSES = 16;
/**
 * Concurrent connections reveal a balancer that picks the least busy member. One that picks at random between two
 * passes all rounds about once in a million times.
 */
const SAMPLE = { rounds: 5, connections: 4 };

export type MemberSearchResult = {
  /**
   * The member's server info, fetched through another member. It proves that the member is running even if it
   * is unreachable from here.
   */
  forwarded: ServerInfo | null;
  /** The member's direct response. Null if no address worked. */
  direct: Fetched<ServerInfo> | null;
};

export type MemberSearchOptions = {
  /** The cluster servers that can forward a request to the member, in order of preference. */
  via: readonly string[];
  /**
   * Returns fallback addresses, such as endpoints that report the member's name. Called only if its own
   * addresses fail.
   */
  others(): Promise<readonly string[]>;
};

export async function findMember(
  client: LxdClient,
  member: string,
  { via, others }: MemberSearchOptions,
  { clock, signal }: { clock?: Clock; signal: AbortSignal },
): Promise<MemberSearchResult> {
  const forwarded = await hedge(
    via.slice(0, 3),
    (origin, attempt) =>
      fromMember(
        member,
        fetchServer(client, origin, { deadlineMs: FORWARDED_TIMEOUT_MS, signal: attempt }, member),
      ),
    {
      hedgeAfterMs: 1000,
      deadlineMs: FORWARDED_TIMEOUT_MS,
      maxInFlight: 3,
      signal,
      ...(clock === undefined ? {} : { clock }),
    },
  );
  const reach = async (origins: readonly string[]): Promise<Fetched<ServerInfo> | null> => {
    const found = new AbortController();
    const options = { deadlineMs: DIRECT_TIMEOUT_MS, signal: AbortSignal.any([signal, found.signal]) };
    const responses = [...new Set(origins)].slice(0, MAX_ADDRESSES).map(async (origin) => {
      const response = await fromMember(member, fetchServer(client, origin, options));
      if (!response.ok) throw new Error(response.error.message);
      return response.value;
    });
    const first = await Promise.any(responses).catch(() => null);
    found.abort();
    return first;
  };
  const addresses = forwarded.ok ? forwarded.value.value.facts.addresses : [];
  const own = addresses.flatMap((address) => originOf(`https://${address}`) ?? []);
  return {
    forwarded: forwarded.ok ? forwarded.value.value : null,
    direct: (await reach(own)) ?? (await reach(await others())),
  };
}

/** Whether many separate connections to `origin` all reach the member. A request that fails proves nothing. */
export async function leadsOnlyTo(
  client: LxdClient,
  origin: string,
  member: string,
  signal: AbortSignal,
): Promise<boolean> {
  const options = { deadlineMs: DIRECT_TIMEOUT_MS, closesConnection: true, signal };
  for (let round = 0; round < SAMPLE.rounds; round += 1) {
    const responses = await Promise.all(
      Array.from({ length: SAMPLE.connections }, () =>
        fromMember(member, fetchServer(client, origin, options)),
      ),
    );
    if (!responses.every(({ ok }) => ok)) return false;
  }
  return true;
}

/**
 * Accepts only a response from the named member. The forwarding server or a new owner of the address could
 * respond instead.
 */
export async function fromMember(
  member: string,
  response: Promise<Result<Fetched<ServerInfo>, Failure>>,
): Promise<Result<Fetched<ServerInfo>, Failure>> {
  const result = await response;
  if (!result.ok || result.value.value.serverName === member) return result;
  return err({ kind: 'other-member', message: `${result.value.value.serverName} responded instead` });
}
