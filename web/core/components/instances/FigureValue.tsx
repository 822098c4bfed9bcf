import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import { FIGURE_SERIES, type FigureName } from '~wire/usage-series.ts';
import { useAt } from '#web/core/url/at.tsx';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { DatedValue } from '../time/DatedValue.tsx';
import type { InstanceRow } from './instance-rows.ts';
import { type FigurePart, figureOf, isSize, partsOf, readingOf } from './row-figures.ts';

/** Usage is read once a minute, and stored at a lower resolution. */
const LIVE = { everyMs: MINUTE_MS };
const STORED = { everyMs: 5 * MINUTE_MS };

const describePart = ({ name, value }: FigurePart): string =>
  `${formatUsage(FIGURE_SERIES[name].unit, value)} ${FIGURE_SERIES[name].label}`;

type FigureValueProps = { row: InstanceRow; figure: FigureName; nowMs: number };

/** The sum of a figure's series, dimmed once it is stale. Its tooltip has the parts, or the age of a size. */
export function FigureValue({ row, figure, nowMs }: FigureValueProps) {
  const isLive = useAt() === 'live';
  const [reading, parts, total] = [readingOf(row, figure), partsOf(row, figure), figureOf(row, figure)];
  if (reading === undefined || parts[0] === undefined || total === null) return null;
  const title =
    isSize(figure) && reading.sizeAtMs !== undefined
      ? `measured ${formatDuration(Math.max(0, nowMs - reading.sizeAtMs))} ago`
      : parts.map(describePart).join(', ');
  return (
    <span title={title}>
      <DatedValue atMs={reading.observedAtMs} poll={isLive ? LIVE : STORED} nowMs={nowMs}>
        {formatUsage(FIGURE_SERIES[parts[0].name].unit, total)}
      </DatedValue>
    </span>
  );
}
