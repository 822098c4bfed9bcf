/** Checks whether a server that blocks authenticated requests is still running. */
import { once } from 'node:events';
import { z } from 'zod';
import type { Clock } from '../../clock.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import type { Turns } from '../turns.ts';
import { type ReadResult, read } from './read.ts';
import { type ServerInfo, fetchServer } from './roll-call.ts';

/** `GET /1.0` normally takes milliseconds, so a request that takes this long is blocked. */
const KEPT_WAITING_MS = 1000;

const Open = z.object({ auth: z.string() });

/** Failures that a running server can also produce. */
const mayLive = ({ kind }: Failure): boolean => kind === 'timeout' || kind === 'lxd-error';

export type SignOptions = GetOptions & {
  clock: Clock;
  /** If no slot is free, the anonymous request waits for the first request to end and uses its slot. */
  turns?: Turns;
  /** Resolves when the anonymous request, which needs its own connection, may start. */
  spacing?: (() => Promise<void>) | undefined;
  /**
   * Called with the latency if the server responds to the anonymous request but not the authenticated one.
   */
  onSign(ms: number): void;
};

/**
 * Sends `GET /1.0` and, if it blocks, repeats it without the client certificate. LXD 6 looks up clients in
 * the cluster database and blocks while there is no leader, but responds to anonymous requests immediately.
 */
export function fetchServerOrSign(
  client: LxdClient,
  origin: string,
  options: SignOptions,
): ReadResult<ServerInfo> {
  const asked = fetchServer(client, origin, options);
  return new Promise((resolve) => {
    const cancel = options.clock.setTimeout(
      () => resolve(askForSign(client, origin, options, asked)),
      KEPT_WAITING_MS,
    );
    void asked.then((answer) => {
      if (!isSettled(answer, options)) return;
      cancel();
      resolve(answer);
    });
  });
}

/** Returns true if a liveness check would add no information. */
const isSettled = (answer: Awaited<ReadResult<ServerInfo>>, { signal }: GetOptions): boolean =>
  answer.ok || !mayLive(answer.error) || signal?.aborted === true;

/**
 * A separate function keeps the common path cheap: up to 1,000 members are probed every 2 s, and few of them
 * block.
 */
async function askForSign(
  client: LxdClient,
  origin: string,
  options: SignOptions,
  asked: ReadResult<ServerInfo>,
): ReadResult<ServerInfo> {
  const { turns, spacing, onSign } = options;
  const settled = new AbortController();
  const { signal } = settled;
  void asked.then((answer) => isSettled(answer, options) && settled.abort('settled'));
  const askAsStranger = async (): Promise<void> => {
    const deadlineMs = options.deadlineMs - KEPT_WAITING_MS;
    const sign = await read(client, origin, '/1.0', Open, { deadlineMs, signal, asStranger: true });
    if (sign.ok && !signal.aborted) onSign(sign.value.ms);
  };

  const isOwnTurn = turns?.enterNow() ?? false;
  if (turns !== undefined && !isOwnTurn) await asked;
  if (!signal.aborted) await Promise.race([spacing?.(), once(signal, 'abort')]);
  if (!signal.aborted) await askAsStranger();
  if (isOwnTurn) turns?.leave();
  return asked;
}
