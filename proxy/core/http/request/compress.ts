/** Compresses the responses of the routes that ask for it. */

import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { FastifyReply, FastifyRequest } from 'fastify';

const gzipped = promisify(gzip);

/** A smaller body fits in one packet anyway. */
const MIN_BYTES = 1024;

export const acceptsGzip = ({ headers }: FastifyRequest): boolean =>
  /\bgzip\b(?!\s*;\s*q=0(?!\.0*[1-9]))/.test(headers['accept-encoding'] ?? '');

/**
 * An `onSend` hook for a route that uses `sendWithEtag`. Never add it to a route whose response can contain a secret:
 * the compressed size reveals whether text that an attacker chose occurs elsewhere in the body (BREACH).
 */
export async function compressResponse(
  request: FastifyRequest,
  reply: FastifyReply,
  payload: unknown,
): Promise<unknown> {
  void reply.header('vary', [reply.getHeader('vary') ?? [], 'accept-encoding'].flat().join(', '));
  const etag = reply.getHeader('etag');
  if (typeof etag !== 'string' || !acceptsGzip(request)) return payload;
  // A strong tag would promise the same bytes as the uncompressed response.
  void reply.header('etag', `W/${etag}`);
  if (!Buffer.isBuffer(payload) || payload.length < MIN_BYTES) return payload;
  const body = await gzipped(payload);
  void reply.header('content-encoding', 'gzip');
  return body;
}
