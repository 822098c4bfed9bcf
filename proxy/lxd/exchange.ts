/** Sends one HTTP request and reads its response within a deadline. */
import { performance } from 'node:perf_hooks';
import { type Result, err, ok } from '../util/result.ts';
import { USER_AGENT } from '../util/version.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { type ResponseHead, createResponseParser, isHeaderValue, readBytes } from './response-parser.ts';
import { addPiece, bytesOf, createBodyBuffer } from './body.ts';
import type { Borrower, ConnectionPool } from './connection-pool.ts';
import { atDeadline } from './deadline.ts';
import { toFailure } from './failure.ts';
import type { Shortener } from './shorten-list.ts';

const MEBIBYTE = 1024 * 1024;
/** A list of 1,000 members is about 600 kB. Only the instance list comes close to this limit. */
const MAX_BODY_BYTES = 32 * MEBIBYTE;

export type WriteMethod = 'POST' | 'PUT' | 'PATCH' | 'DELETE';

export type LxdRequest = {
  method: 'GET' | WriteMethod;
  path: string;
  json?: object | null;
  /** The ETag to send in the `If-Match` header. */
  etag?: string | null;
};

export type ExchangeOptions = {
  deadlineMs: number;
  /** If true, the request does not keep the process alive, so a long deadline cannot delay a shutdown. */
  unref?: boolean;
  signal?: AbortSignal;
  /** Maximum body size, 32 MiB by default. A larger body fails as a malformed response (kind `garbage`). */
  maxBytes?: number;
  /** Creates a filter that strips unused data from the body as it arrives. */
  shortener?: () => Shortener;
  /** The expected body. If the same bytes arrive, the response reuses this buffer. */
  likely?: Buffer | undefined;
};

export type LxdResponse = ResponseHead & { body: Buffer; ms: number };

/** The characters allowed in a path. Others could end the request line and inject headers. */
const PATH = /^\/[!-~\u0080-\u00ff]*$/;

/**
 * Sends the request. A response with any HTTP status is a successful result, and the promise always settles
 * by the deadline.
 */
export function exchange(
  connections: ConnectionPool,
  origin: string,
  request: LxdRequest,
  { deadlineMs, unref = false, signal, maxBytes = MAX_BODY_BYTES, shortener, likely }: ExchangeOptions,
): Promise<Result<LxdResponse, Failure>> {
  const startedMs = performance.now();
  const { promise, resolve } = Promise.withResolvers<Result<LxdResponse, Failure>>();
  const parser = createResponseParser();
  const shorten = shortener?.();
  const body = createBodyBuffer(likely);
  let bodyBytes = 0;
  /** Set if the request had to wait for a connection that cannot be replaced. */
  let mismatch: Error | null = null;
  let isSent = false;

  const end = (result: Result<LxdResponse, Failure>): void => {
    cancelDeadline();
    signal?.removeEventListener('abort', onAbort);
    connections.release(origin, borrower, result.ok && parser.keepAlive);
    resolve(result);
  };
  const fail = (kind: FailureKind, reason: string): void =>
    end(err({ kind, message: `${request.method} ${request.path}: ${reason}` }));
  const succeed = (): void => {
    const { status, contentType, etag, date } = parser;
    end(ok({ status, contentType, etag, date, body: bytesOf(body), ms: performance.now() - startedMs }));
  };
  const giveUp = (reason: string): void => {
    if (mismatch === null) return fail('timeout', reason);
    // A timeout would blame the server for the wait.
    const result = err(toFailure(mismatch));
    if (!isSent) return end(result);
    // The wait used up some of the deadline. Discard the response instead of closing the connection.
    cancelDeadline();
    cancelDeadline = setUnrefTimeout(deadlineMs, () => end(result));
    resolve(result);
  };
  const onAbort = (): void => giveUp('request canceled');
  const onBody = (piece: Buffer): void => {
    bodyBytes += piece.length;
    // Pass a copy to `shorten`, because it retains incomplete entries and `piece` is overwritten by the next
    // read.
    addPiece(body, shorten === undefined ? piece : shorten(Buffer.from(piece)));
  };
  const borrower: Borrower = {
    onConnected(socket, host) {
      isSent = true;
      socket.write(serializeRequest(request, host), 'latin1');
    },
    onDeferred(error) {
      // A write never waits, because its mismatch must mean that it was not sent.
      if (request.method === 'GET') mismatch = error;
      else end(err(toFailure(error)));
    },
    onBytes(bytes) {
      const fault = readBytes(parser, bytes, onBody);
      if (fault !== null) fail('garbage', `invalid HTTP response: ${fault}`);
      else if (bodyBytes > maxBytes) fail('garbage', `more than ${Math.round(maxBytes / MEBIBYTE)} MiB`);
      else if (parser.next === 'nothing') succeed();
    },
    onEnded(error) {
      if (error !== null) end(err(toFailure(error)));
      else if (parser.next === 'until-closed') succeed();
      else end(err({ kind: 'reset', message: 'the server closed the connection' }));
    },
  };
  let cancelDeadline = (unref ? setUnrefTimeout : atDeadline)(deadlineMs, () =>
    giveUp(`no response within ${Math.round(deadlineMs)} ms`),
  );

  if (signal?.aborted === true) onAbort();
  else if (!PATH.test(request.path) || !isHeaderValue(request.etag ?? ''))
    fail('garbage', 'its path or etag has a character that HTTP does not allow');
  else {
    signal?.addEventListener('abort', onAbort);
    connections.acquire(origin, borrower);
  }
  return promise;
}

function setUnrefTimeout(ms: number, run: () => void): () => void {
  const timer = setTimeout(run, ms).unref();
  return () => clearTimeout(timer);
}

/** Serializes a request as a Latin-1 string, with one character per byte. */
function serializeRequest({ method, path, json = null, etag = null }: LxdRequest, host: string): string {
  const first = `${method} ${path} HTTP/1.1\r\nhost: ${host}\r\nuser-agent: ${USER_AGENT}\r\n`;
  if (method === 'GET') return `${first}\r\n`;
  const body = json === null ? '' : Buffer.from(JSON.stringify(json)).toString('latin1');
  const type = json === null ? '' : 'content-type: application/json\r\n';
  const condition = etag === null ? '' : `if-match: ${etag}\r\n`;
  return `${first}${type}${condition}content-length: ${body.length}\r\n\r\n${body}`;
}
