/** Parses `?at=` and defines caching and errors for history responses. */

import { formatRfc3339, parseRfc3339 } from '#core/domain/text/rfc3339.ts';
import { remedyFor } from '#core/history/remedy.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { err, ok } from '#core/util/result.ts';
import type { ApiError } from '#core/wire/api.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import { apiError } from '../plugins/errors.ts';
import { type ApiResult, quoted } from './query.ts';

/** Tolerance for browser clocks that run ahead of the server. */
const SKEW_MS = 1000;

/** Returns a timestamp in ms, or null for live data. A time slightly in the future is clamped to now. */
export function parseAtParam(at: string | undefined, nowMs: number): ApiResult<number | null> {
  if (at === undefined) return ok(null);
  const atMs = parseRfc3339(at);
  if (atMs === null) {
    return err(
      apiError(
        'bad-moment',
        `${quoted(at)} is not a valid time.`,
        'Use RFC 3339 with a time zone, such as 2026-11-20T03:12:07Z.',
      ),
    );
  }
  if (atMs > nowMs + SKEW_MS) {
    return err(
      apiError(
        'bad-moment',
        `${quoted(at)} is in the future.`,
        `The current time is ${formatRfc3339(nowMs)}. Omit "at" for live data.`,
      ),
    );
  }
  return ok(Math.min(atMs, nowMs));
}

/** Events are stored immediately and metrics once a minute, so data older than this no longer changes. */
const SETTLED_AFTER_MS = 120_000;

/**
 * Returns the `Cache-Control` value. The lifetime is limited because old history is deleted. A response with
 * an ongoing data gap is not cached, because delayed writes may still fill the gap.
 */
export const cacheControlFor = (toMs: number, nowMs: number, gaps: readonly DataGap[] = []): string =>
  nowMs - toMs > SETTLED_AFTER_MS && gaps.every((gap) => gap.toMs !== null)
    ? 'private, max-age=3600'
    : 'no-cache';

/** Unlike other failures of a read, this one passes by itself, so it has its own code. */
export const TOO_MANY_READS: StoreFailure = { kind: 'busy', message: 'too many other charts are being read' };

export const historyUnavailable = (failure: StoreFailure): ApiError =>
  apiError(
    failure === TOO_MANY_READS ? 'busy' : 'history-unavailable',
    `The history cannot be read: ${failure.message}`,
    remedyFor(failure, 'Live data is still available.'),
  );

/** The error to return for a configured cluster that has no history. */
export const NO_HISTORY: StoreFailure = { kind: 'failed', message: 'there is no data from this cluster' };
