/** Adds an ETag to responses and returns 304 if the client's copy is current. */

import { createHash } from 'node:crypto';
import type { FastifyReply, FastifyRequest } from 'fastify';

/**
 * Uses weak comparison, because a reverse proxy that compresses responses weakens the tag. Source: RFC 9110,
 * 13.1.2.
 */
export const matchesEtag = (ifNoneMatch: string | undefined, etag: string): boolean =>
  ifNoneMatch?.split(',').some((tag) => tag.trim().replace(/^W\//, '') === etag) ?? false;

const JSON_TYPE = 'application/json; charset=utf-8';

/** `caching` is the `Cache-Control` value. */
export type Body = { text: string; type: string; caching: string };

export const jsonBody = (value: unknown, caching = 'no-cache'): Body => ({
  text: JSON.stringify(value),
  type: JSON_TYPE,
  caching,
});

export function sendWithEtag(
  request: FastifyRequest,
  reply: FastifyReply,
  { text, type, caching }: Body,
): FastifyReply {
  const body = Buffer.from(text);
  const etag = `"${createHash('sha256').update(body).digest('base64url').slice(0, 22)}"`;
  void reply.header('etag', etag).header('cache-control', caching);
  if (matchesEtag(request.headers['if-none-match'], etag)) return reply.code(304).send();
  // Sending a buffer skips the serializer, which would parse the response again.
  return reply.type(type).send(body);
}
