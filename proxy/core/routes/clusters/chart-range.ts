/** The query of a route that returns usage over time. */

import * as z from 'zod/mini';
import { MIN_RANGE_MS, RANGE_MS, lengthOfRange } from '#core/domain/chart-range.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { SeriesRange } from '#core/wire/series.ts';

const error = 'expected hour, day, week, month, or 10m to 43200m';

const Range = z.union([SeriesRange, z.templateLiteral([z.int(), 'm'])], { error }).check(
  z.refine((range) => lengthOfRange(range) >= MIN_RANGE_MS && lengthOfRange(range) <= RANGE_MS.month, {
    error,
  }),
);

export const ChartQuery = z.object({ range: z._default(Range, 'day'), at: SingleParam });
