/** Compresses the responses of the routes that set `config.compress`. */

import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { FastifyReply, FastifyRequest } from 'fastify';

const gzipped = promisify(gzip);

/** A smaller body fits in one packet anyway. */
const MIN_BYTES = 1024;

export const acceptsGzip = ({ headers }: FastifyRequest): boolean =>
  /\bgzip\b(?!\s*;\s*q=0(?!\.0*[1-9]))/.test(headers['accept-encoding'] ?? '');

/** An `onSend` hook. Errors can quote the request, and are not compressed. */
export async function compressResponse(
  request: FastifyRequest,
  reply: FastifyReply,
  payload: unknown,
): Promise<unknown> {
  void reply.header('vary', [reply.getHeader('vary') ?? [], 'accept-encoding'].flat().join(', '));
  if (reply.statusCode >= 400 || !acceptsGzip(request)) return payload;
  const etag = reply.getHeader('etag');
  // A strong tag would promise the same bytes as the uncompressed response.
  if (typeof etag === 'string') void reply.header('etag', `W/${etag}`);
  if (!(Buffer.isBuffer(payload) || typeof payload === 'string') || payload.length < MIN_BYTES)
    return payload;
  const body = await gzipped(payload);
  void reply.header('content-encoding', 'gzip');
  return body;
}
