/** The query of a route that returns usage over time. */

import * as z from 'zod/mini';
import { MIN_RANGE_MS, RANGE_MS, lengthOfRange } from '#core/domain/chart-range.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { type ChartRange, SeriesRange } from '#core/wire/series.ts';

const Range = z
  .union([SeriesRange, z.templateLiteral([z.int(), 'm'])])
  .check(z.refine((range) => lengthOfRange(range) >= MIN_RANGE_MS && lengthOfRange(range) <= RANGE_MS.month));

/** A union would be reported with the errors of both of its parts. */
const RangeText = z
  .string()
  .check(
    z.refine((text) => Range.safeParse(text).success, {
      error: 'expected hour, day, week, month, or 10m to 43200m',
    }),
  );

export const ChartQuery = z.object({ range: z._default(RangeText, 'day'), at: SingleParam });

export const chartRangeOf = (query: unknown): ChartRange => Range.parse(ChartQuery.parse(query).range);
