/** One request to a server of the cluster, and its answer, within a deadline. */
import { performance } from 'node:perf_hooks';
import type { Agent, Dispatcher } from 'undici';
import { type Result, err, ok } from '../result.ts';
import type { Failure, FailureKind } from '../wire/snapshot.ts';
import { atDeadline } from './deadline.ts';
import { ConnectionError, toFailure } from './failure.ts';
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
  signal?: AbortSignal;
  /** What the body may have at most; more is a failure of kind `garbage`. 32 MiB unless told. */
  maxBytes?: number;
  /** Makes what takes away from a body, as it arrives, what nobody reads. */
  shortener?: () => Shortener;
};

export type Answer = {
  status: number;
  contentType: string;
  etag: string | null;
  /** The server's own time, in whole seconds, when it began to answer, ms UTC; null: it does not tell. */
  dateMs: number | null;
  body: Buffer;
  ms: number;
};

/** Every status is an answer. Ends at the deadline, whatever the server does. */
export function exchange(
  agent: Agent,
  origin: string,
  { method, path, json = null, etag: ifMatch = null }: Question,
  { deadlineMs, signal, maxBytes = MAX_BODY_BYTES, shortener }: ExchangeOptions,
): Promise<Result<Answer, Failure>> {
  const startedMs = performance.now();
  const what = `${method} ${path}`;
  const { promise, resolve } = Promise.withResolvers<Result<Answer, Failure>>();
  let controller: Dispatcher.DispatchController | undefined;
  let isOver = false;
  const end = (result: Result<Answer, Failure>): void => {
    isOver = true;
    cancelDeadline();
    signal?.removeEventListener('abort', onAbort);
    resolve(result);
  };
  const giveUp = (kind: FailureKind, why: string): void => {
    const error = new ConnectionError(kind, `${what}: ${why}`);
    end(err(toFailure(error)));
    controller?.abort(error);
  };
  const onAbort = (): void => giveUp('timeout', 'given up');
  const cancelDeadline = atDeadline(deadlineMs, () =>
    giveUp('timeout', `no answer within ${Math.round(deadlineMs)} ms`),
  );
  if (signal?.aborted === true) {
    onAbort();
    return promise;
  }
  signal?.addEventListener('abort', onAbort, { once: true });

  const shorten = shortener?.();
  const pieces: Buffer[] = [];
  let head: Pick<Answer, 'status' | 'contentType' | 'etag' | 'dateMs'> | undefined;
  let bytes = 0;
  // A thousand members are asked each 2 s: the ways of undici that make a stream of each answer take twice as long.
  agent.dispatch(
    {
      origin,
      path,
      method,
      headers: {
        ...(json !== null && { 'content-type': 'application/json' }),
        ...(ifMatch !== null && { 'if-match': ifMatch }),
      },
      ...(json !== null && { body: JSON.stringify(json) }),
    },
    {
      onRequestStart(started) {
        // It was given up while there was no connection yet: that one is for the next, and would end by `abort`.
        if (isOver) throw new ConnectionError('timeout', what);
        controller = started;
      },
      onResponseStart({ rawHeaders }, status, headers) {
        // Undici made this list after the last answer, so V8 takes it for long-lived, and with it the bytes that it points into: every
        // answer would stay in memory until the whole heap is collected.
        if (Array.isArray(rawHeaders)) rawHeaders.length = 0;
        head = {
          status,
          contentType: headerOf(headers['content-type']) ?? '',
          etag: headerOf(headers.etag),
          dateMs: instantOf(headerOf(headers.date)),
        };
      },
      onResponseData(_controller, piece) {
        if (isOver) return;
        bytes += piece.length;
        if (bytes > maxBytes) giveUp('garbage', `more than ${Math.round(maxBytes / MEBIBYTE)} MiB`);
        else pieces.push(shorten === undefined ? piece : shorten(piece));
      },
      onResponseEnd() {
        if (isOver || head === undefined) return;
        const { status, contentType, etag, dateMs } = head;
        const [first] = pieces;
        const body = first !== undefined && pieces.length === 1 ? first : Buffer.concat(pieces);
        end(ok({ status, contentType, etag, dateMs, body, ms: performance.now() - startedMs }));
      },
      onResponseError(_controller, error) {
        if (!isOver) end(err(toFailure(error)));
      },
    },
  );
  return promise;
}

const headerOf = (value: string | string[] | undefined): string | null =>
  (Array.isArray(value) ? value[0] : value) ?? null;

function instantOf(date: string | null): number | null {
  const atMs = Date.parse(date ?? '');
  return Number.isNaN(atMs) ? null : atMs;
}
