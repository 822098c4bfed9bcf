/** The query of a route that returns usage over time. */

import * as z from 'zod/mini';
import { MIN_RANGE_MS, RANGE_MS, lengthOfRange } from '#core/domain/chart-range.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { type ChartRange, SeriesRange } from '#core/wire/series.ts';

const error = 'expected hour, day, week, month, or 10m to 43200m';

const isMinutes = (text: string): text is `${number}m` => /^\d+m$/.test(text);
const isAllowed = (text: string): boolean =>
  isMinutes(text) && lengthOfRange(text) >= MIN_RANGE_MS && lengthOfRange(text) <= RANGE_MS.month;

const Range = z.union([SeriesRange, z.string().check(z.refine(isAllowed, { error }))], { error });

export const ChartQuery = z.object({ range: z._default(Range, 'day'), at: SingleParam });

export function chartRangeOf(query: unknown): ChartRange {
  const { range } = ChartQuery.parse(query);
  return isMinutes(range) ? range : SeriesRange.parse(range);
}
