/** Whether an answer is to be a table, as CSV. */
import type { FastifyRequest } from 'fastify';
import { apiError } from '../plugins/errors.ts';
import { err, ok } from '../../result.ts';
import { type Asked, quoted } from './query.ts';

/** What an answer is asked for in: by `format`, or by what the client would rather have. */
export function formatAsked(request: FastifyRequest, format: string | undefined): Asked<'json' | 'csv'> {
  if (format === 'json' || format === 'csv') return ok(format);
  if (format !== undefined) {
    return err(apiError('bad-format', `There is no format ${quoted(format)} here.`, 'Use json or csv.'));
  }
  const accepted = request.headers.accept ?? '';
  const csv = weightOf(accepted, 'text/csv');
  return ok(csv > 0 && csv > weightOf(accepted, 'application/json') ? 'csv' : 'json');
}

/** How much a media type is wanted that is named in `Accept`, 0 to 1. */
function weightOf(accept: string, type: string): number {
  for (const part of accept.split(',')) {
    const [name = '', ...parameters] = part.split(';').map((piece) => piece.trim().toLowerCase());
    if (name !== type) continue;
    const weight = parameters.find((parameter) => parameter.startsWith('q='));
    return weight === undefined ? 1 : Number(weight.slice(2)) || 0;
  }
  return 0;
}
