/**
 * The HTTP client for the proxy's API. It does not validate responses, because the proxy does and is part of
 * the same build.
 */

import type { ApiError } from '~wire/api.ts';
import { backOffMs } from './back-off.ts';
import { trackRequest } from './overdue.ts';
import { type FetchOptions, type Received, fetchPatiently } from './patient-fetch.ts';

export const PROXY_SESSION_EXPIRED = 'Your session at the reverse proxy has probably expired.';

/**
 * The ways a request can fail: a network error or silence (`unreachable`), an error response from the proxy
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

export const get = <T>(path: string, signal: AbortSignal): Promise<T> => request(path, { signal });

export async function request<T>(path: string, options: FetchOptions): Promise<T> {
  const body = parseJson<T>(await trackRequest(requestText(path, options)));
  if (body !== null) return body;
  throw new ProxyFailure('garbled', "This page cannot read Rollcall's response.", {
    remedy: 'Reload the page. Rollcall may have been upgraded.',
  });
}

export const getText = (path: string, signal: AbortSignal): Promise<string> =>
  trackRequest(requestText(path, { signal }));

/** A read that Rollcall is too busy for is repeated until it gets its turn. */
async function requestText(path: string, options: FetchOptions): Promise<string> {
  for (let refusals = 1; ; refusals += 1) {
    const { response, text } = await receive(path, options);
    if (response.ok) return text;
    const failure = toProxyFailure(response, parseJson<Partial<ApiError>>(text));
    if (failure.code !== 'busy' || response.status !== 503 || options.method !== undefined) throw failure;
    await new Promise((resolve) => setTimeout(resolve, backOffMs(refusals, Math.random())));
  }
}

async function receive(path: string, options: FetchOptions): Promise<Received> {
  try {
    // Authenticating proxies respond to requests for JSON with 401 instead of their login page.
    const headers = { accept: 'application/json', ...options.headers };
    return await fetchPatiently(path, { ...options, headers, redirect: 'manual' });
  } catch (error) {
    if (options.signal.aborted) throw error;
    throw new ProxyFailure('unreachable', 'This page cannot reach Rollcall.');
  }
}

/** Returns null if the body is not JSON, such as an error page from a reverse proxy. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- The caller knows the type of its route.
function parseJson<T>(text: string): T | null {
  try {
    return JSON.parse(text);
  } catch {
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
