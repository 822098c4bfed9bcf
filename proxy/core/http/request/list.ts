/** Query parsing and pagination shared by the history list endpoints. */

import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import { type Csv, csvOf } from '#core/domain/text/csv.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { err, ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import { apiError } from '../plugins/errors.ts';
import { cacheControlFor, historyUnavailable } from './at.ts';
import { type Body, jsonBody, sendWithEtag } from './conditional.ts';
import { parseResponseFormat } from './format.ts';
import { type ApiResult, MultiParam, SingleParam, quoted, valuesOf } from './query.ts';
import { type Range, parseRangeParams } from './range.ts';

export const ListQuery = z.object({
  from: SingleParam,
  to: SingleParam,
  member: SingleParam,
  kind: MultiParam,
  text: SingleParam,
  limit: SingleParam,
  cursor: SingleParam,
  format: SingleParam,
});

const DEFAULT_LIMIT = 200;
const MAX_LIMIT = 1000;
const MAX_TEXT = 200;

export type ListParams<Kind> = Range & {
  member: string | undefined;
  /** The kinds to include, or undefined for all. */
  kinds: Kind[] | undefined;
  text: string | undefined;
  limit: number;
  cursor: string | undefined;
  format: 'json' | 'csv';
};

export function parseListParams<Kind extends string>(
  request: FastifyRequest,
  known: readonly Kind[],
  nowMs: number,
  query: unknown = request.query,
): ApiResult<ListParams<Kind>> {
  const { member, kind, text, limit, cursor, format, ...bounds } = ListQuery.parse(query);
  const range = parseRangeParams(bounds, nowMs);
  if (!range.ok) return range;
  const kinds = parseKinds(valuesOf(kind), known);
  if (!kinds.ok) return kinds;
  const items = parseLimit(limit);
  if (!items.ok) return items;
  const as = parseResponseFormat(request, format);
  if (!as.ok) return as;
  const searchText = parseSearchText(text);
  if (!searchText.ok) return searchText;
  return ok({
    ...range.value,
    member,
    kinds: kinds.value.length === 0 ? undefined : kinds.value,
    text: searchText.value === '' ? undefined : searchText.value,
    limit: items.value,
    cursor,
    format: as.value,
  });
}

/** Validates the search text, which defaults to an empty string. */
export function parseSearchText(text = ''): ApiResult<string> {
  if (text.length <= MAX_TEXT && !/\p{Cc}/u.test(text)) return ok(text);
  const remedy = `Use at most ${MAX_TEXT} characters, and no control characters.`;
  return err(apiError('bad-text', 'The search text is not valid.', remedy));
}

function parseKinds<Kind extends string>(
  given: readonly string[],
  known: readonly Kind[],
): ApiResult<Kind[]> {
  const kinds: Kind[] = [];
  for (const name of given) {
    const kind = known.find((each) => each === name);
    if (kind === undefined) {
      const error = apiError('unknown-kind', `Unknown kind ${quoted(name)}.`, `Use ${known.join(', ')}.`);
      return err(error);
    }
    kinds.push(kind);
  }
  return ok(kinds);
}

export function parseLimit(limit: string | undefined): ApiResult<number> {
  if (limit === undefined) return ok(DEFAULT_LIMIT);
  const count = /^\d{1,4}$/.test(limit) ? Number(limit) : 0;
  if (count >= 1 && count <= MAX_LIMIT) return ok(count);
  return err(
    apiError('bad-limit', `${quoted(limit)} is not a valid limit.`, `Use a number from 1 to ${MAX_LIMIT}.`),
  );
}

/** Sends 400 for an unknown cursor, the only store failure that a client can cause, and 503 otherwise. */
export function sendReadError(reply: FastifyReply, failure: StoreFailure): FastifyReply {
  if (failure.kind !== 'not-found') return reply.code(503).send(historyUnavailable(failure));
  return reply.code(400).send(badCursor());
}

export const badCursor = () =>
  apiError('bad-cursor', 'The cursor is not valid.', 'Use the cursor from the previous page.');

/**
 * Builds the `Link` header for the next page: the same query with an explicit range and the cursor. Source:
 * RFC 8288.
 */
function linkNext(request: FastifyRequest, { fromMs, toMs }: Range, next: string | null): string | undefined {
  if (next === null) return undefined;
  const { search } = new URL(request.url, 'http://localhost');
  const params = new URLSearchParams(search);
  params.set('from', formatRfc3339(fromMs));
  params.set('to', formatRfc3339(toMs));
  params.set('cursor', next);
  return `<?${params.toString()}>; rel="next"`;
}

type PageParams = Range & {
  format: 'json' | 'csv';
  next: string | null;
  nowMs: number;
  dataGaps?: readonly DataGap[];
};

export function sendPage(
  request: FastifyRequest,
  reply: FastifyReply,
  { format, next, nowMs, dataGaps, ...range }: PageParams,
  render: { json(): unknown; csv(): Csv },
): FastifyReply {
  const link = linkNext(request, range, next);
  if (link !== undefined) void reply.header('link', link);
  void reply.header('vary', 'accept');
  const caching = cacheControlFor(range.toMs, nowMs, dataGaps);
  const body: Body =
    format === 'json'
      ? jsonBody(render.json(), caching)
      : { text: csvOf(render.csv()), type: 'text/csv; charset=utf-8', caching };
  return sendWithEtag(request, reply, body);
}

/** The OpenAPI response definition for an endpoint that returns JSON or CSV. */
export const csvOr = <T extends z.ZodMiniType>(json: T) => ({
  description:
    'JSON by default. CSV if format=csv is set or the Accept header prefers text/csv. The Link header points to the next page.',
  content: { 'application/json': { schema: json }, 'text/csv': { schema: z.string() } },
});

export const LIST_RESPONSES = { 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError };
