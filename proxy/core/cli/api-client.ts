/** A JSON client for the Rollcall API. It verifies TLS and follows no redirects, to protect the token. */

import { once } from 'node:events';
import { type IncomingMessage, request as requestHttp } from 'node:http';
import { request as requestHttps } from 'node:https';
import { text as readBody } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import type * as z from 'zod/mini';
import { err, ok, type Result } from '../util/result.ts';
import { ApiError } from '../wire/api.ts';
import type { Connection } from './connection.ts';

/** Only `unavailable` is temporary. `conflict` is a 409 response. */
export type ApiFailure = { kind: 'unavailable' | 'conflict' | 'rejected'; message: string };

/** `path` is relative to `/api`. */
export type ApiClient = {
  get<T>(path: string, schema: z.ZodMiniType<T>): Promise<Result<T, ApiFailure>>;
  post<T>(path: string, body: object, schema: z.ZodMiniType<T>): Promise<Result<T, ApiFailure>>;
};

type HttpResponse = { status: number; json: unknown };

const READ_TIMEOUT_MS = 30_000;
/** A plan previews the evacuation of every member. */
const WRITE_TIMEOUT_MS = 180_000;

/** Requests fail as `unavailable` once `signal` is aborted. */
export function createApiClient(connection: Connection, signal?: AbortSignal): ApiClient {
  const call = async <T>(
    path: string,
    body: object | null,
    schema: z.ZodMiniType<T>,
  ): Promise<Result<T, ApiFailure>> => {
    const response = await send(connection, path, body, signal);
    if (!response.ok) return response;
    const { status, json } = response.value;
    const parsed = status < 300 ? schema.safeParse(json) : null;
    return parsed?.success ? ok(parsed.data) : err(failureOf(response.value, connection));
  };
  return { get: (path, schema) => call(path, null, schema), post: call };
}

async function send(
  { url, token, tls }: Connection,
  path: string,
  body: object | null,
  signal: AbortSignal | undefined,
): Promise<Result<HttpResponse, ApiFailure>> {
  const timeout = AbortSignal.timeout(body === null ? READ_TIMEOUT_MS : WRITE_TIMEOUT_MS);
  const aborted = signal === undefined ? timeout : AbortSignal.any([timeout, signal]);
  const request = (url.startsWith('https:') ? requestHttps : requestHttp)(`${url}/api${path}`, {
    ...tls,
    // Explicit, so that NODE_TLS_REJECT_UNAUTHORIZED cannot turn verification off.
    rejectUnauthorized: true,
    method: body === null ? 'GET' : 'POST',
    headers: {
      ...(token !== null && { authorization: `Bearer ${token}` }),
      ...(body !== null && { 'content-type': 'application/json', 'x-rollcall': '1' }),
    },
    agent: false,
    signal: aborted,
  });
  // An error after the response has started also fails the body, and is reported there.
  request.on('error', () => {});
  try {
    request.end(body === null ? undefined : JSON.stringify(body));
    const response: IncomingMessage = (await once(request, 'response'))[0];
    return ok({ status: response.statusCode ?? 0, json: parseJson(await readBody(response)) });
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const code = 'code' in error ? String(error.code) : error.message;
    if (request.socket instanceof TLSSocket && request.socket.authorizationError)
      return err({
        kind: 'rejected',
        message: `the certificate of ${url} is not trusted (${error.message}); check the URL, or pass --url with --ca-file FILE`,
      });
    if (code === 'EPROTO')
      return err({ kind: 'rejected', message: `the TLS handshake with ${url} failed; check the URL` });
    return err({
      kind: 'unavailable',
      message: `Rollcall is not responding at ${url} (${aborted.aborted ? 'timeout' : code})`,
    });
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function failureOf({ status, json }: HttpResponse, { url, token }: Connection): ApiFailure {
  const kind = status >= 500 || status === 429 ? 'unavailable' : status === 409 ? 'conflict' : 'rejected';
  if (status === 401) {
    const problem = token === null ? 'requires an API token' : 'rejected the API token';
    return { kind, message: `${url} ${problem}; set ROLLCALL_TOKEN or pass --token-file FILE` };
  }
  const { data } = ApiError.safeParse(json);
  if (data !== undefined) return { kind, message: `${data.message} ${data.remedy ?? ''}`.trim() };
  return {
    kind,
    message:
      kind === 'unavailable'
        ? `Rollcall is not responding at ${url} (HTTP ${status})`
        : `${url} sent an unexpected response (HTTP ${status}); check the URL, and use the same version of Rollcall as the server`,
  };
}
