/** Whether a server is there that keeps us waiting. */
import { once } from 'node:events';
import { z } from 'zod';
import type { Clock } from '../../clock.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import type { Turns } from '../turns.ts';
import { type ReadResult, read } from './read.ts';
import { type ServerInfo, fetchServer } from './roll-call.ts';

/** `GET /1.0` comes within milliseconds; who takes this long is kept from answering. */
const KEPT_WAITING_MS = 1000;

const Open = z.object({ auth: z.string() });

/** The failures of a server that may be well itself. */
const mayLive = ({ kind }: Failure): boolean => kind === 'timeout' || kind === 'lxd-error';

export type SignOptions = GetOptions & {
  clock: Clock;
  /** Without a turn of its own the second question takes the place of the first, when that has ended. */
  turns?: Turns;
  /** Resolves when the second question may begin, which takes a connection of its own. */
  spacing?: (() => Promise<void>) | undefined;
  /** The server is there, and does not answer those whom it may know. `ms`: how fast it answered a stranger. */
  onSign(ms: number): void;
};

/**
 * `GET /1.0`, and while that is not answered, the same without our certificate. LXD 6 looks clients up in the cluster
 * database and keeps them waiting for as long as it has no leader, but answers strangers at once.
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

/** Whether a sign of life would add nothing to an answer. */
const isSettled = (answer: Awaited<ReadResult<ServerInfo>>, { signal }: GetOptions): boolean =>
  answer.ok || !mayLive(answer.error) || signal?.aborted === true;

/** Apart, since a thousand members are asked each 2 s, and hardly any of them keeps us waiting. */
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
