/** Sends requests to the app as an API client, with or without a session. */

import type { FastifyInstance, LightMyRequestResponse } from 'fastify';

/** The header that passes the CSRF check. */
export const CSRF_HEADERS = { 'x-rollcall': '1' };

/** `cookie` comes from `cookieOf`, `from` is the remote address, and `at` selects a different app. */
export type TestRequestOptions = {
  headers?: Record<string, string>;
  cookie?: string;
  from?: string;
  at?: FastifyInstance;
};
type Method = 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';

/** Creates a request function for the current app. Bodies are sent as JSON. */
export const createRequester =
  (getApp: () => FastifyInstance) =>
  (
    method: Method,
    url: string,
    body?: unknown,
    { headers = {}, cookie, from, at = getApp() }: TestRequestOptions = {},
  ) =>
    at.inject({
      method,
      url,
      headers: {
        ...CSRF_HEADERS,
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
