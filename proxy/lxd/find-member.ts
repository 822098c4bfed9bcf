/**
 * Finds a member that does not respond at its listed address. If `cluster.https_address` differs from
 * `core.https_address`, the member list contains only internal addresses, but each member reports its own
 * client addresses.
 */
import type { Clock } from '../clock.ts';
import { type Result, err } from '../result.ts';
import type { Failure } from '../wire/snapshot.ts';
import type { LxdClient } from './client.ts';
import { originOf } from './endpoints.ts';
import { hedge } from './hedge.ts';
import type { Heard } from './read/read.ts';
import { type ServerInfo, fetchServer } from './read/roll-call.ts';

/** Forwarding through another member takes milliseconds. A frozen member never responds. */
const TOLD_WITHIN_MS = 3000;
const REACHED_WITHIN_MS = 2000;
/** The addresses are tried in parallel. */
const MAX_ADDRESSES = 16;

export type Sought = {
  /**
   * The member's server info, fetched through another member. It proves that the member is running even if it
   * is unreachable from here.
   */
  told: ServerInfo | null;
  /** The member's direct response. Null if no address worked. */
  at: Heard<ServerInfo> | null;
};

export type WhereToLook = {
  /** Servers of the cluster, best first. */
  askAt: readonly string[];
  /**
   * Returns fallback addresses, such as endpoints that report the member's name. Called only if its own
   * addresses fail.
   */
  others(): Promise<readonly string[]>;
};

export async function findMember(
  client: LxdClient,
  member: string,
  { askAt, others }: WhereToLook,
  { clock, signal }: { clock?: Clock; signal: AbortSignal },
): Promise<Sought> {
  const told = await hedge(
    askAt.slice(0, 3),
    (origin, attempt) =>
      fromMember(
        member,
        fetchServer(client, origin, { deadlineMs: TOLD_WITHIN_MS, signal: attempt }, member),
      ),
    {
      hedgeAfterMs: 1000,
      deadlineMs: TOLD_WITHIN_MS,
      maxInFlight: 3,
      signal,
      ...(clock === undefined ? {} : { clock }),
    },
  );
  const reach = async (origins: readonly string[]): Promise<Heard<ServerInfo> | null> => {
    const found = new AbortController();
    const options = { deadlineMs: REACHED_WITHIN_MS, signal: AbortSignal.any([signal, found.signal]) };
    const answers = [...new Set(origins)].slice(0, MAX_ADDRESSES).map(async (origin) => {
      const answer = await fromMember(member, fetchServer(client, origin, options));
      if (!answer.ok) throw new Error(answer.error.message);
      return answer.value;
    });
    const first = await Promise.any(answers).catch(() => null);
    found.abort();
    return first;
  };
  const addresses = told.ok ? told.value.value.facts.addresses : [];
  const own = addresses.flatMap((address) => originOf(`https://${address}`) ?? []);
  return {
    told: told.ok ? told.value.value : null,
    at: (await reach(own)) ?? (await reach(await others())),
  };
}

/**
 * Accepts only a response from the named member. The forwarding server or a new owner of the address could
 * respond instead.
 */
async function fromMember(
  member: string,
  answer: Promise<Result<Heard<ServerInfo>, Failure>>,
): Promise<Result<Heard<ServerInfo>, Failure>> {
  const heard = await answer;
  if (!heard.ok || heard.value.value.serverName === member) return heard;
  return err({ kind: 'other-member', message: `${heard.value.value.serverName} responded instead` });
}
