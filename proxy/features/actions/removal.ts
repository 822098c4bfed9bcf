/** Waits for the removal of a member, which is one synchronous request that can take up to an hour. */

import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { type Result, err } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { type Acting, NO_CERTIFICATE } from './acting.ts';
import { DONE, type ActionOutcome, outcomeOfFailure } from './outcome.ts';

type RemovalResponse = Promise<Result<unknown, Failure>>;

/**
 * After a lost connection, wait this long for the member to leave the member list, because the removal may
 * have been almost complete.
 */
const SETTLE_MS = 30 * SECOND_MS;
/** How long a removal's response is retained, so that a service that is restarting can still read it. */
const HANDOVER_MS = MINUTE_MS;

/**
 * Removal responses by run ID. They are stored at module level because a configuration reload restarts the
 * service while the request continues.
 */
const responses = new Map<string, RemovalResponse>();

export function trackRemoval(runId: string, response: RemovalResponse): void {
  responses.set(runId, response);
  void response.then(() => setTimeout(() => responses.delete(runId), HANDOVER_MS).unref());
}

export type RemovalDeps = {
  acting(): Pick<Acting, 'members'> | null;
  now(): number;
  pollIntervalMs: number;
  signal: AbortSignal;
};

/**
 * Waits for the removal to finish. If its response is unavailable, as after a restart, checks the member list
 * instead. Returns null if Rollcall shuts down first.
 */
export async function awaitRemoval(
  runId: string,
  member: string,
  deps: RemovalDeps,
): Promise<ActionOutcome | null> {
  const response = await responses.get(runId);
  if (deps.signal.aborted) return null;
  if (response === undefined) return checkMemberList(member, 'Rollcall was restarted', deps);
  if (response.ok) return DONE;
  const outcome = outcomeOfFailure(response.error);
  if (outcome.state === 'failed') return outcome;
  return checkMemberList(member, `The connection ended (${response.error.message})`, deps);
}

async function checkMemberList(
  member: string,
  cause: string,
  deps: RemovalDeps,
): Promise<ActionOutcome | null> {
  const { acting, now, pollIntervalMs, signal } = deps;
  const deadlineMs = now() + SETTLE_MS;
  const lead = `${cause} before the server responded`;
  while (!signal.aborted) {
    const members = (await acting()?.members()) ?? err(NO_CERTIFICATE);
    if (members.ok && members.value.every(({ server_name }) => server_name !== member)) return DONE;
    if (now() >= deadlineMs) {
      if (!members.ok)
        return {
          state: 'unknown',
          message: `${lead}, and the member list is unavailable: ${members.error.message}`,
        };
      const advice = 'It may already have left the cluster database. Remove it again.';
      return { state: 'failed', message: `${lead}, and ${member} is still listed. ${advice}` };
    }
    await sleep(pollIntervalMs, undefined, { signal }).catch(() => {});
  }
  return null;
}
