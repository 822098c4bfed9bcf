/**
 * The HTTP client for the proxy's API. It does not validate responses, because the proxy does and is part of
 * the same build.
 */

import type { ApiError } from '~wire/api.ts';

const DEFAULT_TIMEOUT_MS = 10_000;

export const PROXY_SESSION_EXPIRED = 'Your session at the reverse proxy has probably expired.';

/**
 * The ways a request can fail: a network error or timeout (`unreachable`), an error response from the proxy
 * (`refused`), a response that is not JSON (`garbled`), or a reverse proxy that demands a login
 * (`login`).
 */
export type ProxyFailureKind = 'unreachable' | 'refused' | 'garbled' | 'login';

type ErrorDetails = { code: string | null; remedy: string | null; retryAfterS: number | null };

/** A failed request to the proxy. The message is shown to the user. */
export class ProxyFailure extends Error {
  readonly kind: ProxyFailureKind;
  readonly code: string | null;
  readonly remedy: string | null;
  /** The Retry-After header in seconds, or null if it is absent. */
  readonly retryAfterS: number | null;

  constructor(
    kind: ProxyFailureKind,
    message: string,
    { code = null, remedy = null, retryAfterS = null }: Partial<ErrorDetails> = {},
  ) {
    super(message);
    this.name = 'ProxyFailure';
    this.kind = kind;
    this.code = code;
    this.remedy = remedy;
    this.retryAfterS = retryAfterS;
  }
}

type RequestOptions = Omit<RequestInit, 'headers'> & {
  headers?: Record<string, string>;
  signal: AbortSignal;
  /** Defaults to `DEFAULT_TIMEOUT_MS`. */
  timeoutMs?: number;
};

export const get = <T>(path: string, signal: AbortSignal): Promise<T> => request(path, { signal });

export async function request<T>(path: string, options: RequestOptions): Promise<T> {
  const { signal } = options;
  const response = await fetchWithTimeout(path, options);
  if (!response.ok) throw toProxyFailure(response, await bodyOf<Partial<ApiError>>(response, signal));
  const body = await bodyOf<T>(response, signal);
  if (body !== null) return body;
  throw new ProxyFailure('garbled', "This page cannot read Rollcall's response.", {
    remedy: 'Reload the page. Rollcall may have been upgraded.',
  });
}

/** For a report, which can take much longer than other responses. */
export async function getText(path: string, signal: AbortSignal): Promise<string> {
  const response = await fetchWithTimeout(path, { signal, timeoutMs: 6 * DEFAULT_TIMEOUT_MS });
  if (!response.ok) throw toProxyFailure(response, await bodyOf<Partial<ApiError>>(response, signal));
  return response.text();
}

const unreachable = (): ProxyFailure => new ProxyFailure('unreachable', 'This page cannot reach Rollcall.');

async function fetchWithTimeout(
  path: string,
  { timeoutMs = DEFAULT_TIMEOUT_MS, ...options }: RequestOptions,
): Promise<Response> {
  const signal = AbortSignal.any([options.signal, AbortSignal.timeout(timeoutMs)]);
  try {
    // Authenticating proxies respond to requests for JSON with 401 instead of their login page.
    const headers = { accept: 'application/json', ...options.headers };
    return await fetch(path, { ...options, headers, redirect: 'manual', signal });
  } catch (error) {
    if (options.signal.aborted) throw error;
    throw unreachable();
  }
}

/** Returns null if the body is not JSON, such as an error page from a reverse proxy. */
async function bodyOf<T>(response: Response, signal: AbortSignal): Promise<T | null> {
  try {
    return await response.json();
  } catch (error) {
    if (signal.aborted) throw error;
    // The connection closed before the body was complete.
    if (!(error instanceof SyntaxError)) throw unreachable();
    return null;
  }
}

function toProxyFailure(response: Response, body: Partial<ApiError> | null): ProxyFailure {
  // The error page of a reverse proxy can be JSON too.
  if (typeof body?.code === 'string' && typeof body.message === 'string' && body.remedy !== undefined)
    return new ProxyFailure('refused', body.message, {
      ...body,
      retryAfterS: Number(response.headers.get('retry-after')) || null,
    });
  // Rollcall's API never redirects, and its own 401 has an error body.
  if (response.type === 'opaqueredirect' || response.status === 401)
    return new ProxyFailure('login', PROXY_SESSION_EXPIRED, {
      remedy: 'Reload the page to log in again.',
    });
  return new ProxyFailure('refused', `Rollcall responded with HTTP status ${response.status}.`);
}
