/** One request to a server of the cluster, and its answer, within a deadline. */
import { performance } from 'node:perf_hooks';
import { type Result, err, ok } from '../result.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { type Head, createAnswerReader, isHeaderValue, readBytes } from './answer-reader.ts';
import { addPiece, bytesOf, createBody } from './body.ts';
import type { Borrower, Connections } from './connections.ts';
import { atDeadline } from './deadline.ts';
import { toFailure } from './failure.ts';
import type { Shortener } from './shorten-list.ts';

const MEBIBYTE = 1024 * 1024;
/** The list of 1,000 members is about 600 kB; nothing that we ask for comes near this but the list of instances. */
const MAX_BODY_BYTES = 32 * MEBIBYTE;

/** Methods of requests that change something. */
export type ChangingMethod = 'POST' | 'PUT' | 'PATCH' | 'DELETE';

export type Question = {
  method: 'GET' | ChangingMethod;
  path: string;
  /** The body; null: there is none. */
  json?: object | null;
  /** Only if the server's own is still this one. */
  etag?: string | null;
};

export type ExchangeOptions = {
  deadlineMs: number;
  /** The request does not keep the process alive, so a long deadline cannot delay a shutdown. */
  unref?: boolean;
  signal?: AbortSignal;
  /** What the body may have at most; more is a failure of kind `garbage`. 32 MiB unless told. */
  maxBytes?: number;
  /** Makes what takes away from a body, as it arrives, what nobody reads. */
  shortener?: () => Shortener;
  /** The body that is expected. If the same bytes arrive, the answer has this buffer and no copy. */
  likely?: Buffer | undefined;
};

export type Answer = Head & { body: Buffer; ms: number };

/** With anything else in it a path could end its line, and say more than it should. */
const PATH = /^\/[!-~\u0080-\u00ff]*$/;

/** Every status is an answer. Ends at the deadline, whatever the server does. */
export function exchange(
  connections: Connections,
  origin: string,
  question: Question,
  { deadlineMs, unref = false, signal, maxBytes = MAX_BODY_BYTES, shortener, likely }: ExchangeOptions,
): Promise<Result<Answer, Failure>> {
  const startedMs = performance.now();
  const { promise, resolve } = Promise.withResolvers<Result<Answer, Failure>>();
  const reader = createAnswerReader();
  const shorten = shortener?.();
  const body = createBody(likely);
  let bodyBytes = 0;

  const end = (result: Result<Answer, Failure>): void => {
    cancelDeadline();
    signal?.removeEventListener('abort', onAbort);
    connections.takeBack(origin, borrower, result.ok && reader.staysOpen);
    resolve(result);
  };
  const giveUp = (kind: FailureKind, why: string): void =>
    end(err({ kind, message: `${question.method} ${question.path}: ${why}` }));
  const succeed = (): void => {
    const { status, contentType, etag, date } = reader;
    end(ok({ status, contentType, etag, date, body: bytesOf(body), ms: performance.now() - startedMs }));
  };
  const onAbort = (): void => giveUp('timeout', 'given up');
  const onBody = (piece: Buffer): void => {
    bodyBytes += piece.length;
    // The shortener gets a copy: it keeps unfinished entries, and `piece` is overwritten.
    addPiece(body, shorten === undefined ? piece : shorten(Buffer.from(piece)));
  };
  const borrower: Borrower = {
    onConnected: (socket, host) => void socket.write(requestOf(question, host), 'latin1'),
    onBytes(bytes) {
      const fault = readBytes(reader, bytes, onBody);
      if (fault !== null) giveUp('garbage', `the answer is not HTTP: ${fault}`);
      else if (bodyBytes > maxBytes) giveUp('garbage', `more than ${Math.round(maxBytes / MEBIBYTE)} MiB`);
      else if (reader.next === 'nothing') succeed();
    },
    onEnded(error) {
      if (error !== null) end(err(toFailure(error)));
      else if (reader.next === 'until-closed') succeed();
      else end(err({ kind: 'reset', message: 'other side closed' }));
    },
  };
  const cancelDeadline = (unref ? setUnrefTimeout : atDeadline)(deadlineMs, () =>
    giveUp('timeout', `no answer within ${Math.round(deadlineMs)} ms`),
  );

  if (signal?.aborted === true) onAbort();
  else if (!PATH.test(question.path) || !isHeaderValue(question.etag ?? ''))
    giveUp('garbage', 'its path or etag has a character that HTTP does not allow');
  else {
    signal?.addEventListener('abort', onAbort);
    connections.lend(origin, borrower);
  }
  return promise;
}

function setUnrefTimeout(ms: number, run: () => void): () => void {
  const timer = setTimeout(run, ms).unref();
  return () => clearTimeout(timer);
}

/** One letter for each byte. */
function requestOf({ method, path, json = null, etag = null }: Question, host: string): string {
  const first = `${method} ${path} HTTP/1.1\r\nhost: ${host}\r\n`;
  if (method === 'GET') return `${first}\r\n`;
  const body = json === null ? '' : Buffer.from(JSON.stringify(json)).toString('latin1');
  const type = json === null ? '' : 'content-type: application/json\r\n';
  const condition = etag === null ? '' : `if-match: ${etag}\r\n`;
  return `${first}${type}${condition}content-length: ${body.length}\r\n\r\n${body}`;
}
