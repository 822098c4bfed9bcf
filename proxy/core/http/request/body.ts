import type { FastifyReply, FastifyRequest } from 'fastify';
import { apiError, sendError } from '../plugins/errors.ts';

/** Rejects non-JSON bodies, so a cross-site form cannot post here. */
export async function requireJson(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
  const type = request.headers['content-type']?.split(';', 1)[0]?.trim().toLowerCase();
  if (type === 'application/json') return undefined;
  return sendError(
    request,
    reply,
    415,
    apiError('not-json', 'The request body must be JSON.', 'Send "Content-Type: application/json".'),
  );
}
