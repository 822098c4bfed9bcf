import { parseRfc3339 } from '#core/domain/text/rfc3339.ts';
import { DAY_MS, MAX_RANGE_MS } from '#core/domain/time.ts';
import { err, ok } from '#core/util/result.ts';
import { apiError } from '../plugins/errors.ts';
import { type ApiResult, quoted } from './query.ts';

/** `toMs` is exclusive. */
export type Range = { fromMs: number; toMs: number };

/** `to` defaults to now, and `from` defaults to one day before `to`. */
export function parseRangeParams(
  { from, to }: { from?: string | undefined; to?: string | undefined },
  nowMs: number,
): ApiResult<Range> {
  const bounds = { from: parsed(from), to: parsed(to) };
  for (const [name, text] of Object.entries({ from, to })) {
    if (text !== undefined && parsed(text) === null) {
      return err(
        apiError(
          'bad-range',
          `${name} is ${quoted(text)}, which is not a valid time.`,
          'Use RFC 3339 with a time zone, such as 2026-11-20T03:12:07Z.',
        ),
      );
    }
  }
  const toMs = bounds.to ?? nowMs;
  const fromMs = bounds.from ?? toMs - DAY_MS;
  if (fromMs >= toMs && to === undefined) {
    return err(apiError('bad-range', 'The range begins in the future.', 'Use an earlier "from".'));
  }
  if (fromMs >= toMs) {
    return err(apiError('bad-range', 'The range ends before it begins.', '"from" must be before "to".'));
  }
  if (toMs - fromMs > MAX_RANGE_MS) {
    return err(
      apiError('bad-range', 'The range is longer than 400 days.', 'Split it into several requests.'),
    );
  }
  return ok({ fromMs, toMs });
}

const parsed = (text: string | undefined): number | null => (text === undefined ? null : parseRfc3339(text));
