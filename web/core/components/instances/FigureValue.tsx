import { formatDuration } from '~domain/text/duration.ts';
import { FIGURE_SERIES, type FigureName } from '~wire/usage-series.ts';
import { PROXY_NOTE, formatPartialTraffic } from '#web/lib/text/proxy-traffic.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import type { InstanceRow } from './instance-rows.ts';
import { type FigurePart, figureOf, isSize, partsOf, readingOf } from './row-figures.ts';
import { DatedUsage } from './UsageValue.tsx';

const describePart = ({ name, value }: FigurePart): string =>
  `${formatUsage(FIGURE_SERIES[name].unit, value)} ${FIGURE_SERIES[name].label}`;

type FigureValueProps = { row: InstanceRow; figure: FigureName; nowMs: number };

/** The sum of a figure's series, dimmed once it is stale. Its tooltip has the parts, or the age of a size. */
export function FigureValue({ row, figure, nowMs }: FigureValueProps) {
  const [reading, parts, total] = [readingOf(row, figure), partsOf(row, figure), figureOf(row, figure)];
  if (reading === undefined || parts[0] === undefined || total === null) return null;
  if (figure === 'network' && row.hasProxy)
    return (
      <span title={PROXY_NOTE}>
        <DatedUsage usage={reading} nowMs={nowMs}>
          {formatPartialTraffic(total)}
        </DatedUsage>
      </span>
    );
  const title =
    isSize(figure) && reading.sizeAtMs !== undefined
      ? `measured ${formatDuration(Math.max(0, nowMs - reading.sizeAtMs))} ago`
      : parts.map(describePart).join(', ');
  return (
    <span title={title}>
      <DatedUsage usage={reading} nowMs={nowMs}>
        {formatUsage(FIGURE_SERIES[parts[0].name].unit, total)}
      </DatedUsage>
    </span>
  );
}
