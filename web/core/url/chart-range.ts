/** The time range of a member's or an instance's page, such as `?range=24h`. */

import { RANGE_MS } from '~domain/chart-range.ts';
import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import type { SeriesRange } from '~wire/series.ts';
import { type Param, enumParam } from './param.ts';

const ALIASES = { hour: '1h', day: '24h', week: '7d', month: '30d' } as const;
/** Until a range is chosen, a member's outages and those of its instances cover more time than its charts. */
export const OUTAGE_RANGE = enumParam<SeriesRange>('range', ['month', 'hour', 'day', 'week'], ALIASES);
export const INSTANCE_RANGE = enumParam<SeriesRange>('range', ['day', 'hour', 'week', 'month'], ALIASES);
/** The range of a member's charts. The default is written too, because choosing it narrows the outages. */
export const MEMBER_RANGE: Param<SeriesRange> = {
  ...INSTANCE_RANGE,
  write: (range) => ({ range: ALIASES[range] }),
};

/** The time that is selected in the charts. Unlike `at`, it leaves the range and the rest of the page as they are. */
export const CHART_TIME: Param<number | null> = {
  read: (params) => parseRfc3339(params.get('time')),
  write: (timeMs) => ({ time: timeMs === null ? '' : formatRfc3339(timeMs) }),
};

/** The range that the user chose, which links to a member's other tabs keep. */
export const chosenRange = (search: string): string | null => new URLSearchParams(search).get('range');

export const RANGE_CHOICES = [
  { value: 'hour', text: '1 h', title: 'Last hour' },
  { value: 'day', text: '24 h', title: 'Last 24 hours' },
  { value: 'week', text: '7 d', title: 'Last 7 days' },
  { value: 'month', text: '30 d', title: 'Last 30 days' },
] as const;

/** Returns a shorter range if that covers the whole history, because it has a higher resolution. */
export const coveringRange = (range: SeriesRange, firstMs: number | null, nowMs: number): SeriesRange =>
  RANGE_CHOICES.find(({ value }) => value === range || RANGE_MS[value] >= nowMs - (firstMs ?? nowMs))
    ?.value ?? range;
