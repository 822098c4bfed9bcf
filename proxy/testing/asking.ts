/** Sends requests to the app as an API client, with or without a session. */
import type { FastifyInstance, LightMyRequestResponse } from 'fastify';

/** The header that passes the CSRF check. */
export const OURS = { 'x-rollcall': '1' };

/** `cookie` comes from `cookieOf`, `from` is the remote address, and `at` selects a different app. */
export type Sent = { headers?: Record<string, string>; cookie?: string; from?: string; at?: FastifyInstance };
type Method = 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';

/** Creates a request function for the current app. Bodies are sent as JSON. */
export const asker =
  (appNow: () => FastifyInstance) =>
  (method: Method, url: string, body?: unknown, { headers = {}, cookie, from, at = appNow() }: Sent = {}) =>
    at.inject({
      method,
      url,
      headers: {
        ...OURS,
        ...(cookie !== undefined && { cookie }),
        ...(body !== undefined && { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body !== undefined && { payload: JSON.stringify(body) }),
      ...(from !== undefined && { remoteAddress: from }),
    });

/** Returns the `NAME=VALUE` of the cookie that a response sets. */
export function cookieOf({ headers }: LightMyRequestResponse): string {
  const header = headers['set-cookie'];
  if (typeof header !== 'string') throw new Error(`expected one cookie, got ${String(header)}`);
  return header.split(';')[0] ?? '';
}
