/** Separate from the table of series, which every page loads, so that the first page needs no Zod. */

import * as z from 'zod/mini';
import { type FigureSeriesName, byFigureSeries } from './usage-series.ts';

/** Returns a schema with an optional field for each series. */
export const figureSeriesSchema = <Field extends z.ZodMiniType>(field: Field) =>
  z.object(
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- every name gets a field
    byFigureSeries(() => z.exactOptional(field)) as Record<FigureSeriesName, z.ZodMiniExactOptional<Field>>,
  );
