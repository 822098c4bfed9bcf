import type { FastifyRequest } from 'fastify';
import Negotiator from 'negotiator';
import { err, ok } from '#core/util/result.ts';
import { apiError } from '../plugins/errors.ts';
import { type ApiResult, quoted } from './query.ts';

// A client may name any of these parameters.
const JSON_TYPE = 'application/json; charset=utf-8';
const CSV_TYPE = 'text/csv; charset=utf-8; header=present';

/** Selects the response format from the `format` parameter, or else from the `Accept` header. */
export function parseResponseFormat(
  request: FastifyRequest,
  format: string | undefined,
): ApiResult<'json' | 'csv'> {
  if (format === 'json' || format === 'csv') return ok(format);
  if (format !== undefined) {
    return err(apiError('bad-format', `Unknown format ${quoted(format)}.`, 'Use json or csv.'));
  }
  return ok(new Negotiator(request).mediaType([JSON_TYPE, CSV_TYPE]) === CSV_TYPE ? 'csv' : 'json');
}
