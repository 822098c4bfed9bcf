/** Sends a request to a configured URL, such as an alert channel. Redirects are not followed. */

import type { Dispatcher } from 'undici';
import { loginOf, withoutLogin } from '../config/options/channel-secrets.ts';
import { type Result, err, ok } from '../util/result.ts';
import { loadUndici } from '../util/undici.ts';
import { explainConnectionError, fieldOf } from './connection-errors.ts';
import { type ForwardProxy, findProxy } from './forward-proxy.ts';

export type OutboundRequest = {
  url: string;
  /** JSON to POST. A request without a body is a GET. */
  body?: string;
  headers?: Record<string, string>;
};

/** `text` is null if the body is incomplete or too large. `json` is undefined if the body is not JSON. */
export type OutboundResponse = { status: number; retryAfter: string; text: string | null; json: unknown };

/** `reason` has the cause and the fix. `wasConnected` means that the server took the request, but did not respond. */
export type OutboundError = { reason: string; wasConnected: boolean };

export type HttpOptions = {
  authorization: string | null;
  caPem: string | null;
  timeoutMs: number;
  stopSignal?: AbortSignal;
  maxBytes?: number;
};

const MAX_RESPONSE_BYTES = 2 ** 20;

export const basicAuthorization = (login: { user: string; password: string } | null): string | null =>
  login && `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;

/** Resolves to the response, whatever its status, or to a connection error. */
export async function requestUrl(
  { url, body, headers }: OutboundRequest,
  { authorization, caPem, timeoutMs, stopSignal, maxBytes = MAX_RESPONSE_BYTES }: HttpOptions,
): Promise<Result<OutboundResponse, OutboundError>> {
  const target = new URL(url);
  const proxy = findProxy(target, process.env);
  if (!proxy.ok) return err({ reason: proxy.error, wasConnected: false });
  const dispatcher = createDispatcher(proxy.value, caPem, timeoutMs);
  let wasConnected = false;
  dispatcher.once('connect', () => (wasConnected = true));
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = stopSignal === undefined ? timeout : AbortSignal.any([stopSignal, timeout]);
  // The signal alone does not end a request that is still waiting for its connection.
  signal.addEventListener('abort', () => void dispatcher.destroy(), { once: true });
  try {
    const response = await dispatcher.request({
      origin: target.origin,
      path: target.pathname + target.search,
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        'user-agent': 'Rollcall',
        ...(body !== undefined && { 'content-type': 'application/json' }),
        ...(authorization !== null && { authorization }),
        ...headers,
      },
      body: body ?? null,
      signal,
    });
    const retryAfter = String(response.headers['retry-after']);
    const text = await readText(response.body, maxBytes);
    return ok({ status: response.statusCode, retryAfter, text, json: parseJson(text) });
  } catch (error) {
    const code = timeout.aborted ? 'ETIMEDOUT' : fieldOf(error, 'code');
    const reason =
      proxy.value === null
        ? explainConnectionError(code, target.host, target.protocol)
        : explainProxyError(error, code, proxy.value, target);
    return err({ reason, wasConnected });
  } finally {
    await dispatcher.destroy();
  }
}

function createDispatcher(proxy: ForwardProxy | null, caPem: string | null, timeoutMs: number): Dispatcher {
  const { Agent, ProxyAgent } = loadUndici();
  const tls = { timeout: timeoutMs, ...(caPem !== null && { ca: caPem }) };
  if (proxy === null) return new Agent({ connect: tls });
  const token = basicAuthorization(loginOf(proxy.url));
  return new ProxyAgent({ uri: withoutLogin(proxy.url), requestTls: tls, ...(token !== null && { token }) });
}

/** Only the status decides whether a request succeeded, so an unreadable body is not an error. */
async function readText(body: AsyncIterable<Uint8Array>, maxBytes: number): Promise<string | null> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  try {
    for await (const chunk of body) {
      size += chunk.length;
      if (size > maxBytes) return null;
      chunks.push(chunk);
    }
    return Buffer.concat(chunks).toString();
  } catch {
    return null;
  }
}

function parseJson(text: string | null): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}

function explainProxyError(
  error: unknown,
  code: string,
  { variable, url }: ForwardProxy,
  target: URL,
): string {
  const proxy = `the proxy ${url.host} (${variable})`;
  if (['UND_ERR_ABORTED', 'UND_ERR_INVALID_ARG', 'UND_ERR_PRX_CONN'].includes(code)) {
    // undici has no field for the status of the proxy's response.
    const status = /\((\d{3})\)/.exec(fieldOf(error, 'message'))?.[1];
    if (status === '407') return `${proxy} requires authentication; check USER:PASSWORD@ in ${variable}`;
    const detail = status === undefined ? '' : ` (HTTP status ${status})`;
    return `${proxy} did not connect to ${target.host}${detail}; allow the host in the proxy, or add it to NO_PROXY`;
  }
  // Only the proxy resolves and connects to the target, so a failed system call concerns the proxy itself.
  const isProxyDown =
    ['connect', 'getaddrinfo'].includes(fieldOf(error, 'syscall')) || code === 'ECONNREFUSED';
  return explainConnectionError(
    code,
    isProxyDown ? proxy : `${target.host} through ${proxy}`,
    target.protocol,
  );
}
