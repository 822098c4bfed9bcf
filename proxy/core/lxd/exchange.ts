/** Sends one HTTP request and reads its response within a deadline. */

import assert from 'node:assert';
import { performance } from 'node:perf_hooks';
import type { Dispatcher } from 'undici';
import { type Result, err, ok } from '../util/result.ts';
import { USER_AGENT } from '../util/version.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { atDeadline } from './deadline.ts';
import { ConnectionError, codeOf, toFailure } from './failure.ts';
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
  /**
   * If true, the request does not keep the process alive, so a long deadline cannot delay a shutdown. This
   * requires a new connection, because undici references a socket that it reuses.
   */
  unref?: boolean;
  /** Such a request can stay open for minutes, so it does not count toward the connections of its server. */
  isCostly?: boolean;
  /** Closes the connection after the response, so that a load balancer chooses again for the next request. */
  closesConnection?: boolean;
  signal?: AbortSignal;
  /** Maximum body size, 32 MiB by default. A larger body fails as a malformed response (kind `garbage`). */
  maxBytes?: number;
  /** Creates a filter that strips unused data from the body as it arrives. */
  shortener?: () => Shortener;
};

type ResponseHead = {
  status: number;
  contentType: string;
  etag: string | null;
  /** The `Date` header, or null if it is missing. */
  date: string | null;
};

export type LxdResponse = ResponseHead & {
  body: Buffer;
  ms: number;
  /** Set if this is a response to a costly request that is used again. */
  ageMs?: number;
};

type ExchangeResult = Result<LxdResponse, Failure>;

export class Exchange {
  readonly #request: LxdRequest;
  readonly #options: ExchangeOptions;
  readonly #startedMs = performance.now();
  readonly #resolvers = Promise.withResolvers<ExchangeResult>();
  #cancelDeadline: () => void;
  /** Null until the request is sent. */
  #controller: Dispatcher.DispatchController | null = null;
  /** Set if the request had to wait for a connection that cannot be replaced. */
  #mismatch: Failure | null = null;

  /** Always settles by the deadline. A response with any HTTP status is a successful result. */
  readonly result = this.#resolvers.promise;
  isSettled = false;

  get isCostly(): boolean {
    return this.#options.isCostly === true;
  }

  constructor(request: LxdRequest, options: ExchangeOptions) {
    this.#request = request;
    this.#options = options;
    const { deadlineMs, unref = false, signal } = options;
    this.#cancelDeadline = (unref ? setUnrefTimeout : atDeadline)(deadlineMs, () =>
      this.#giveUp(`no response within ${Math.round(deadlineMs)} ms`),
    );
    if (signal?.aborted === true) this.#onAbort();
    // undici checks the path's characters, but it would accept an absolute URL.
    else if (request.path.startsWith('/')) signal?.addEventListener('abort', this.#onAbort);
    else this.settle(err(this.#failure('garbage', 'its path does not start with a slash')));
  }

  /** Resolves when undici has finished with the request, which can be after the deadline. */
  send(dispatcher: Dispatcher): Promise<ExchangeResult> {
    const { maxBytes = MAX_BODY_BYTES, shortener, closesConnection } = this.#options;
    const { promise, resolve } = Promise.withResolvers<ExchangeResult>();
    const shorten = shortener?.();
    const chunks: Buffer[] = [];
    let bodyBytes = 0;
    let head: ResponseHead | null = null;
    const malformed = (reason: string): Error =>
      new ConnectionError('garbage', this.#failure('garbage', reason).message);
    const request = { ...toDispatchOptions(this.#request), ...(closesConnection && { reset: true }) };
    dispatcher.dispatch(request, {
      onRequestStart: (controller) => {
        // Unlike `controller.abort`, throwing leaves the new connection open for the next request.
        if (this.isSettled) throw new Error('request canceled');
        this.#controller = controller;
      },
      onResponseStart: (controller, status, { 'content-type': type, etag, date }) => {
        // undici would skip these as informational responses.
        if (status < 100 || status === 101)
          controller.abort(malformed(`invalid HTTP response: status ${status}`));
        head = {
          status,
          contentType: firstValue(type) ?? '',
          etag: firstValue(etag),
          date: firstValue(date),
        };
      },
      onResponseData: (controller, chunk) => {
        bodyBytes += chunk.length;
        if (bodyBytes > maxBytes)
          controller.abort(malformed(`more than ${Math.round(maxBytes / MEBIBYTE)} MiB`));
        else chunks.push(shorten?.(chunk) ?? chunk);
      },
      onResponseEnd: () => {
        assert(head !== null);
        this.#cancelDeadline();
        resolve(ok({ ...head, body: Buffer.concat(chunks), ms: performance.now() - this.#startedMs }));
      },
      onResponseError: (_controller, error) => resolve(err(this.#failureOf(error, head !== null))),
    });
    return promise;
  }

  /** A new connection failed the pin check, so the request waits for one that passed it earlier. */
  onDeferred(mismatch: Failure): void {
    // A write never waits, because its mismatch must mean that it was not sent.
    if (this.#request.method === 'GET') this.#mismatch = mismatch;
    else this.settle(err(mismatch));
  }

  /** The first result wins. */
  settle(result: ExchangeResult): void {
    this.isSettled = true;
    this.#cancelDeadline();
    this.#options.signal?.removeEventListener('abort', this.#onAbort);
    this.#resolvers.resolve(result);
  }

  readonly #onAbort = (): void => this.#giveUp('request canceled');

  #giveUp(reason: string): void {
    // After a mismatch, a timeout would blame the server for the wait.
    const controller = this.#controller;
    const timeout: Failure = { ...this.#failure('timeout', reason), ...(controller && { wasSent: true }) };
    this.settle(err(this.#mismatch ?? timeout));
    if (controller === null) return;
    const disconnect = (): void => controller.abort(new Error(reason));
    if (this.#mismatch === null) disconnect();
    // The wait used up some of the deadline. Discard the response instead of closing the connection.
    else this.#cancelDeadline = setUnrefTimeout(this.#options.deadlineMs, disconnect);
  }

  #failure(kind: FailureKind, reason: string): Failure {
    return { kind, message: `${this.#request.method} ${this.#request.path}: ${reason}` };
  }

  #failureOf(error: Error, hasHead: boolean): Failure {
    const code = codeOf(error);
    // undici uses this code both for a truncated body and for an invalid header after Content-Length.
    const isWrongLength = code === 'UND_ERR_RES_CONTENT_LENGTH_MISMATCH';
    const isParserError = error.name === 'HTTPParserError';
    // Parser errors have no code. One without offending data means that the input ended early.
    const isTruncated = hasHead && (isWrongLength || (isParserError && 'data' in error && error.data === ''));
    if (code === 'UND_ERR_SOCKET' || isTruncated)
      return { kind: 'reset', message: 'the server closed the connection' };
    if (isParserError || code === 'UND_ERR_HEADERS_OVERFLOW' || isWrongLength)
      return this.#failure('garbage', `invalid HTTP response: ${error.message}`);
    if (code === 'UND_ERR_INVALID_ARG')
      return this.#failure('garbage', 'its path or etag has a character that HTTP does not allow');
    return toFailure(error);
  }
}

function setUnrefTimeout(ms: number, run: () => void): () => void {
  const timer = setTimeout(run, ms).unref();
  return () => clearTimeout(timer);
}

function toDispatchOptions({
  method,
  path,
  json = null,
  etag = null,
}: LxdRequest): Dispatcher.DispatchOptions {
  return {
    method,
    path,
    headers: {
      'user-agent': USER_AGENT,
      ...(json !== null && { 'content-type': 'application/json' }),
      ...(etag !== null && { 'if-match': etag }),
    },
    body: json === null ? null : JSON.stringify(json),
  };
}

const firstValue = (header: string | string[] | undefined): string | null =>
  (Array.isArray(header) ? header[0] : header) ?? null;
