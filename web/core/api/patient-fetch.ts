/**
 * Fetches for as long as Rollcall may still respond. The stream's heartbeats show that Rollcall is reachable, and list
 * the requests that it is working on. That tells a slow request from one that the network has lost.
 */

import { REQUEST_ID_HEADER } from '~domain/request-id.ts';
import { newId } from '#web/lib/new-id.ts';

/** How long a request waits without a sign of life. */
const SILENCE_MS = 10_000;
const MAX_REPEAT_DELAY_MS = 120_000;
/** An attempt occupies one of the browser's six connections, so a further one replaces the oldest. */
const MAX_ATTEMPTS = 2;

export type FetchOptions = Omit<RequestInit, 'headers'> & {
  headers?: Record<string, string>;
  signal: AbortSignal;
  /** How long a write waits while no heartbeat lists it, as when another process has received it. */
  timeoutMs?: number;
};

export type Received = { response: Response; text: string };

const requests = new Set<(working: readonly string[]) => void>();

/** `working` has the IDs of the requests that Rollcall is working on. */
export function reportHeartbeat(working: readonly string[] = []): void {
  for (const onHeartbeat of requests) onHeartbeat(working);
}

export async function fetchPatiently(path: string, options: FetchOptions): Promise<Received> {
  const attempts: AbortController[] = [];
  const abortAll = (): void => {
    for (const attempt of attempts) attempt.abort(options.signal.reason);
  };
  options.signal.throwIfAborted();
  options.signal.addEventListener('abort', abortAll);
  try {
    const response = await firstResponse(path, options, attempts);
    return { response, text: await readText(response, abortAll) };
  } catch (error) {
    abortAll();
    throw error;
  } finally {
    options.signal.removeEventListener('abort', abortAll);
  }
}

/**
 * A read that Rollcall does not list is repeated on another connection, and the first response wins. A write is never
 * repeated. `attempts` holds the open requests.
 */
function firstResponse(
  path: string,
  { timeoutMs = SILENCE_MS, ...init }: FetchOptions,
  attempts: AbortController[],
): Promise<Response> {
  const id = newId();
  const isRead = init.method === undefined;
  const { promise, resolve, reject } = Promise.withResolvers<Response>();
  const silence = countdown(() => reject(new Error(`${path}: no response`)));
  const repeat = countdown(() => attempt({ cache: 'no-store' }));
  let repeatDelayMs = SILENCE_MS;

  // A repetition bypasses the browser's cache, which would hold it back until the first attempt has ended.
  function attempt(extra: RequestInit = {}): void {
    if (attempts.length === MAX_ATTEMPTS) attempts.shift()?.abort();
    const own = new AbortController();
    attempts.push(own);
    if (isRead) repeat.start(repeatDelayMs);
    repeatDelayMs = Math.min(MAX_REPEAT_DELAY_MS, 2 * repeatDelayMs);
    const headers = { ...init.headers, [REQUEST_ID_HEADER]: id };
    fetch(path, { ...init, ...extra, headers, signal: own.signal }).then(
      (response) => {
        if (!attempts.includes(own)) return;
        for (const other of attempts.splice(0, Infinity, own)) if (other !== own) other.abort();
        resolve(response);
      },
      (error: unknown) => {
        if (attempts.includes(own)) attempts.splice(attempts.indexOf(own), 1);
        if (attempts.length === 0) reject(error);
      },
    );
  }

  function onHeartbeat(working: readonly string[]): void {
    const isListed = working.includes(id);
    if (isRead || isListed) silence.start(timeoutMs);
    if (isRead && isListed) repeat.start(SILENCE_MS);
  }

  silence.start(timeoutMs);
  attempt();
  requests.add(onHeartbeat);
  return promise.finally(() => {
    requests.delete(onHeartbeat);
    silence.stop();
    repeat.stop();
  });
}

/** A body may take any time while it keeps arriving. */
async function readText({ body }: Response, onStall: () => void): Promise<string> {
  if (body === null) return '';
  const [reader, decoder, stall] = [body.getReader(), new TextDecoder(), countdown(onStall)];
  let text = '';
  for (;;) {
    stall.start(SILENCE_MS);
    const { done, value } = await reader.read().finally(stall.stop);
    text += decoder.decode(value, { stream: !done });
    if (done) return text;
  }
}

/** A timer that each `start` begins anew. */
function countdown(onEnd: () => void): { start(delayMs: number): void; stop(): void } {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    start(delayMs) {
      clearTimeout(timer);
      timer = setTimeout(onEnd, delayMs);
    },
    stop: () => clearTimeout(timer),
  };
}
