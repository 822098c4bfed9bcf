/** Formats errors as LXD's envelope on LXD paths and as `ApiError` elsewhere. Stack traces are never sent. */

import type * as http from 'node:http';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import { errorEnvelope } from '#core/lxd/envelope.ts';
import type { ApiError } from '#core/wire/api.ts';
import { SECURITY_HEADERS } from './headers.ts';

export const isLxdPath = (rawUrl: string): boolean => /^\/+(?:1\.0|lxd)(?:[/?#;%\\]|$)/.test(rawUrl);

export const apiError = (code: string, message: string, remedy: string | null = null): ApiError => ({
  code,
  message,
  remedy,
});

/** Whether the request could be for a page of the web app, as opposed to an API endpoint or an asset. */
export function isPagePath({ method, raw }: { method: string; raw: { url?: string | undefined } }): boolean {
  const path = (raw.url ?? '').split('?', 1)[0] ?? '';
  const reads = method === 'GET' || method === 'HEAD';
  return reads && /^\/(?!(?:api|assets)(?:\/|$))/.test(path) && !isLxdPath(path);
}

export const unknownMember = (member: string, cluster: string): ApiError =>
  apiError(
    'unknown-member',
    `There is no member "${member.slice(0, 80)}" in ${cluster}.`,
    `Its members are at /api/clusters/${cluster}.`,
  );

export const unknownCluster = (key: string, known: readonly string[]): ApiError =>
  apiError(
    'unknown-cluster',
    `There is no cluster "${key.slice(0, 80)}".`,
    `Configured: ${known.join(', ')}.`,
  );

/** Sends an error from a hook or error handler, in the format that matches the path. */
export function sendError(
  request: FastifyRequest,
  reply: FastifyReply,
  status: number,
  error: ApiError,
): FastifyReply {
  const body = isLxdPath(request.raw.url ?? '') ? errorEnvelope(status, error.message) : error;
  return reply.code(status).headers(SECURITY_HEADERS).header('cache-control', 'no-store').send(body);
}

/** An ESM import of `node:http` also loads Node's WebSocket client, which uses 3 MB. */
const { STATUS_CODES }: typeof http = createRequire(import.meta.url)('node:http');

const STATUS_OF_CODE: ReadonlyMap<string | undefined, number> = new Map([
  ['HPE_HEADER_OVERFLOW', 431],
  ['ERR_HTTP_REQUEST_TIMEOUT', 408],
]);

/**
 * Responds to a request that could not be parsed as HTTP, and closes the connection. The path is not known.
 */
export function rejectConnection(error: { code?: string }, socket: Socket): void {
  // If the socket has already sent data, a response may be in progress and this error would corrupt it.
  if (!socket.writable || socket.bytesWritten > 0) {
    socket.destroy();
    return;
  }
  const status = STATUS_OF_CODE.get(error.code) ?? 400;
  respondOnSocket(socket, status, apiError('bad-request', STATUS_CODES[status] ?? ''));
}

/** Writes an HTTP response directly to the socket and closes it. A string is sent as it is, and an object as JSON. */
export function respondOnSocket(
  socket: Duplex,
  status: number,
  error: object | string,
  extraHeaders: Record<string, string> = {},
): void {
  const body = typeof error === 'string' ? error : JSON.stringify(error);
  const headers = {
    ...SECURITY_HEADERS,
    'cache-control': 'no-store',
    'content-type': 'application/json; charset=utf-8',
    'content-length': String(Buffer.byteLength(body)),
    connection: 'close',
    ...extraHeaders,
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  // `end` only half-closes the socket, so the client could keep it open indefinitely.
  socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${lines.join('')}\r\n${body}`, () =>
    socket.destroy(),
  );
}

const TooLong = z.object({ origin: z.enum(['array', 'string']), maximum: z.number() });
/** A parameter that can be repeated is a union of a string and a list, with the issues of each option. */
const UnionIssue = z.object({ errors: z.array(z.array(z.unknown())) });

/** Zod's own message for a list or a text that is too long is "Invalid input". */
function describeTooLong({ validation = [], validationContext }: Partial<FastifyError>): string | undefined {
  for (const { instancePath, params } of validation) {
    const issues = UnionIssue.safeParse(params).data?.errors.flat() ?? [params];
    const [tooLong] = issues.flatMap((issue) => TooLong.safeParse(issue).data ?? []);
    if (tooLong === undefined) continue;
    const { origin, maximum: limit } = tooLong;
    const name = `"${instancePath.slice(1)}"`;
    if (origin === 'string') return `${name} is too long. The limit is ${limit} characters.`;
    return validationContext === 'querystring'
      ? `There are too many ${name} parameters. The limit is ${limit}.`
      : `${name} has too many entries. The limit is ${limit}.`;
  }
  return undefined;
}

export function registerErrors(app: FastifyInstance): void {
  app.setErrorHandler((error, request, reply) => {
    const status =
      error instanceof Error && 'statusCode' in error && typeof error.statusCode === 'number'
        ? error.statusCode
        : 500;
    if (status < 500 && error instanceof Error) {
      return sendError(
        request,
        reply,
        status,
        apiError('bad-request', describeTooLong(error) ?? error.message),
      );
    }
    request.log.error({ err: error }, 'a request failed');
    return sendError(
      request,
      reply,
      500,
      apiError(
        'internal',
        'Something went wrong in Rollcall.',
        `For details, search the log for request ${request.id}.`,
      ),
    );
  });
}
