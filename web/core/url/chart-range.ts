/** Time range of the member charts, such as `?range=24h`. Defaults to one hour. */
import type { SeriesRange } from '~wire/series.ts';
import { enumParam } from './param.ts';

export const CHART_RANGES = ['hour', 'day', 'week', 'month'] as const satisfies readonly SeriesRange[];

/** Used in both the URL and the UI. */
export const CHART_RANGE_LABELS: Readonly<Record<SeriesRange, string>> = {
  hour: '1h',
  day: '24h',
  week: '7d',
  month: '30d',
};

export const CHART_RANGE = enumParam<SeriesRange>('range', CHART_RANGES, CHART_RANGE_LABELS);

/** The instance page defaults to 24 hours, because its range also applies to the uptime and the events. */
export const INSTANCE_RANGE = enumParam<SeriesRange>(
  'range',
  ['day', 'hour', 'week', 'month'],
  CHART_RANGE_LABELS,
);
