/** Checks whether a server that blocks authenticated requests is still running. */

import { once } from 'node:events';
import { z } from 'zod';
import type { Clock } from '#core/util/clock.ts';
import { err } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { atDeadline } from '../deadline.ts';
import type { Semaphore } from '../semaphore.ts';
import { type ServerInfo, fetchServer } from './cluster.ts';
import { type ReadResult, read } from './read.ts';

/** `GET /1.0` normally takes milliseconds, so a request that takes this long is blocked. */
const BLOCKED_AFTER_MS = 1000;

const AnonymousServerSchema = z.object({ auth: z.string() });

/** Failures that a running server can also produce. */
const mayBeAlive = ({ kind }: Failure): boolean => kind === 'timeout' || kind === 'lxd-error';

export type LivenessOptions = GetOptions & {
  clock: Clock;
  /** Gives the anonymous request the whole deadline instead of its remainder. */
  mayBeSlow?: boolean;
  /**
   * Limits concurrent requests. If no slot is free, the anonymous request waits for the authenticated one to
   * end and uses its slot.
   */
  semaphore?: Semaphore;
  /** Resolves when the anonymous request, which needs its own connection, may start. */
  spacing?: (() => Promise<void>) | undefined;
  /**
   * Called with the latency if the server responds to the anonymous request but not the authenticated one.
   */
  onAlive(ms: number): void;
};

/**
 * Sends `GET /1.0` and, if it blocks, repeats it without the client certificate. LXD 6 looks up clients in
 * the cluster database and blocks while there is no leader, but responds to anonymous requests immediately.
 */
export function fetchServerWithLiveness(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: LivenessOptions,
): ReadResult<ServerInfo> {
  const pending = fetchServer(client, origin, options);
  return new Promise((resolve) => {
    const cancel = atDeadline(
      BLOCKED_AFTER_MS,
      () => resolve(checkLiveness(client, origin, options, pending)),
      options.clock,
    );
    void pending.then((response) => {
      if (!isSettled(response, options)) return;
      cancel();
      resolve(response);
    });
  });
}

/** Returns true if a liveness check would add no information. */
const isSettled = (response: Awaited<ReadResult<ServerInfo>>, { signal }: GetOptions): boolean =>
  response.ok || !mayBeAlive(response.error) || signal?.aborted === true;

/**
 * Sends the anonymous request. It is a separate function to keep the common path cheap, because up to 1,000
 * members are probed every 2 s and few of them block.
 */
async function checkLiveness(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: LivenessOptions,
  pending: ReadResult<ServerInfo>,
): ReadResult<ServerInfo> {
  const { semaphore, spacing, onAlive } = options;
  const settled = new AbortController();
  const { signal } = settled;
  // An exiting daemon responds with errors for a moment, and its successor holds requests while it starts.
  let mayBeRestarting = false;
  void pending.then((response) => {
    mayBeRestarting = !response.ok && response.error.kind === 'lxd-error';
    if (isSettled(response, options)) settled.abort('settled');
  });
  const requestAnonymously = async (): Promise<Failure | null> => {
    const deadlineMs =
      options.deadlineMs - (options.mayBeSlow === true || mayBeRestarting ? 0 : BLOCKED_AFTER_MS);
    const result = await read(client, origin, '/1.0', AnonymousServerSchema, {
      deadlineMs,
      signal,
      anonymous: true,
    });
    if (result.ok && !signal.aborted) onAlive(result.value.ms);
    return mayBeRestarting && !result.ok && result.error.kind === 'refused' ? result.error : null;
  };

  const hasOwnSlot = semaphore?.tryAcquire() ?? false;
  if (semaphore !== undefined && !hasOwnSlot) await pending;
  if (!signal.aborted) await Promise.race([spacing?.(), once(signal, 'abort')]);
  const refusal = signal.aborted ? null : await requestAnonymously();
  if (hasOwnSlot) semaphore?.release();
  return refusal === null ? pending : err(refusal);
}
