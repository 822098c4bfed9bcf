import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Result } from '#core/util/result.ts';
import type { ApiError } from '#core/wire/api.ts';
import { apiError, sendError } from '../plugins/errors.ts';

export type ApiResult<T> = Result<T, ApiError>;

const MAX_VALUES = 64;

/**
 * Query parameter schemas. A `SingleParam` may appear at most once, and a `MultiParam` may be repeated or
 * comma-separated.
 */
export const SingleParam = z.optional(z.string());
export const MultiParam = z.optional(
  z.union([z.string(), z.array(z.string()).check(z.maxLength(MAX_VALUES))]),
);

export function valuesOf(many: string | readonly string[] | undefined): string[] {
  if (many === undefined) return [];
  const all = typeof many === 'string' ? [many] : many;
  return all.flatMap((each) => each.split(',')).filter((value) => value !== '');
}

/** Truncates and quotes user input for an error message. */
export const quoted = (text: string): string => `"${text.slice(0, 80)}"`;

/**
 * Rejects unknown query parameters, so that a typo such as `?frm=` does not silently return the wrong data.
 */
export const rejectUnknownParams =
  ({ shape }: { shape: Readonly<Record<string, unknown>> }) =>
  async (request: FastifyRequest, reply: FastifyReply): Promise<unknown> => {
    const { query } = request;
    const given = typeof query === 'object' && query !== null ? Object.keys(query) : [];
    const unknown = given.find((name) => !Object.hasOwn(shape, name));
    if (unknown === undefined) return undefined;
    const known = Object.keys(shape);
    const error = apiError(
      'unknown-parameter',
      `Unknown query parameter ${quoted(unknown)}.`,
      known.length === 0 ? 'Remove it. This route has no parameters.' : `Use ${known.join(', ')}.`,
    );
    return sendError(request, reply, 400, error);
  };
