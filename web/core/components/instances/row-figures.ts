/** The usage figures of a row in an instance list. */

import { instanceId } from '~domain/instances/instance.ts';
import type { InstanceUsage, InstanceUsageResponse } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import {
  FIGURE_NAMES,
  FIGURE_SERIES,
  type FigureName,
  type FigureSeriesName,
  type UsageSeries,
  seriesOfFigure,
} from '~wire/usage-series.ts';

export type RowReadings = {
  usage?: InstanceUsage | undefined;
  /** Set instead of `usage` if only the size applies, as for a stopped instance. */
  sizeReading?: InstanceUsage;
};

export const isFigure = (column: string | null): column is FigureName =>
  FIGURE_NAMES.some((figure) => figure === column);

export const byFigure = <Value>(valueOf: (figure: FigureName) => Value): Record<FigureName, Value> =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- every name gets a value
  Object.fromEntries(FIGURE_NAMES.map((figure) => [figure, valueOf(figure)])) as Record<FigureName, Value>;

const SERIES = byFigure(seriesOfFigure);

const comesFrom = (figure: FigureName, matches: (source: UsageSeries['source']) => boolean): boolean =>
  SERIES[figure].every((name) => matches(FIGURE_SERIES[name].source));

/** Whether it measures the root disk, which an instance also has while it is stopped. */
export const isSize = (figure: FigureName): boolean => comesFrom(figure, (source) => source === 'volume');

export const isHiddenByZfs = ({ usage }: RowReadings, figure: FigureName): boolean =>
  usage?.isOnZfs === true &&
  comesFrom(figure, (source) => typeof source === 'object' && source.per === 'disk');

export const readingOf = (
  { usage, sizeReading }: RowReadings,
  figure: FigureName,
): InstanceUsage | undefined => usage ?? (isSize(figure) ? sizeReading : undefined);

export type FigurePart = { name: FigureSeriesName; value: number };

/** Returns the known series of a figure. */
export function partsOf(row: RowReadings, figure: FigureName): FigurePart[] {
  const reading = readingOf(row, figure);
  return SERIES[figure].flatMap((name) => {
    const value = reading?.[name];
    return value === undefined ? [] : { name, value };
  });
}

/** Returns the sum of a figure's series, or null if none is known. */
export function figureOf(row: RowReadings, figure: FigureName): number | null {
  const parts = partsOf(row, figure);
  return parts.length === 0 ? null : parts.reduce((sum, { value }) => sum + value, 0);
}

export const hasFigure = (rows: readonly RowReadings[], figure: FigureName): boolean =>
  rows.some((row) => figureOf(row, figure) !== null);

/** In history, an instance that stopped or started during a step can be in either list of the response. */
export function withSizeReadings<Row extends Instance & RowReadings>(
  rows: readonly Row[],
  response: InstanceUsageResponse | undefined,
): Row[] {
  const readings = [...(response?.value ?? []), ...(response?.stopped ?? [])];
  const byId = new Map(readings.map((reading) => [instanceId(reading), reading]));
  return rows.map((row) => {
    const reading = row.usage === undefined ? byId.get(instanceId(row)) : undefined;
    return reading?.member === row.location ? { ...row, sizeReading: reading } : row;
  });
}
