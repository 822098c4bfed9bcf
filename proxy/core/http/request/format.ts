import type { FastifyRequest } from 'fastify';
import { err, ok } from '#core/util/result.ts';
import { apiError } from '../plugins/errors.ts';
import { type ApiResult, quoted } from './query.ts';

/** Selects the response format from the `format` parameter, or else from the `Accept` header. */
export function parseResponseFormat(
  request: FastifyRequest,
  format: string | undefined,
): ApiResult<'json' | 'csv'> {
  if (format === 'json' || format === 'csv') return ok(format);
  if (format !== undefined) {
    return err(apiError('bad-format', `Unknown format ${quoted(format)}.`, 'Use json or csv.'));
  }
  const accepted = request.headers.accept ?? '';
  const csv = weightOf(accepted, 'text/csv');
  return ok(csv > 0 && csv > weightOf(accepted, 'application/json') ? 'csv' : 'json');
}

/** Returns the quality value of a media type in an `Accept` header, from 0 to 1. */
function weightOf(accept: string, type: string): number {
  for (const part of accept.split(',')) {
    const [name = '', ...parameters] = part.split(';').map((piece) => piece.trim().toLowerCase());
    if (name !== type) continue;
    const weight = parameters.find((parameter) => parameter.startsWith('q='));
    return weight === undefined ? 1 : Number(weight.slice(2)) || 0;
  }
  return 0;
}
