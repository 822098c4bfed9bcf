import { useMemo } from 'react';
import { type FigureName, USAGE_SERIES, seriesOfFigure } from '~wire/usage-series.ts';
import { formatStepTime } from '#web/core/components/charts/step-time.ts';
import { axisOf } from '#web/core/components/charts/usage-axis.ts';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatPartialTraffic } from '#web/lib/text/proxy-traffic.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { Button } from '#web/ui/Button.tsx';
import {
  SERIES,
  type ShareSeries,
  type UsageRow,
  type UsageRows,
  burstsOf,
  limitOf,
  peakOf,
} from './usage-rows.ts';
import { useUsageScope } from './usage-scope.ts';
import { PeakMember, UsageRowName } from './UsageRowName.tsx';

const COLUMNS = SERIES.map((name) => {
  const { label } = USAGE_SERIES[name];
  return { name, head: label.charAt(0).toUpperCase() + label.slice(1) };
});

const CELL = 'md:px-2 md:py-1.5 md:first:pl-5 md:last:pr-5';
const PHONE_LABEL =
  'max-md:before:block max-md:before:text-sm max-md:before:text-faint max-md:before:content-[attr(data-label)]';

const isOf = (figure: FigureName, name: ShareSeries): boolean =>
  seriesOfFigure(figure).some((each) => each === name);

function describeMissing(row: UsageRow, name: ShareSeries): string {
  if (row.usage[name] !== undefined) return '–';
  const isDisk = isOf('disk', name);
  return isDisk && row.kind === 'instance' && row.instance.isOnZfs ? 'not measured on ZFS' : 'not measured';
}

/** A sum of many instances names no cause, so only single ones count. */
const largestOf = (rows: readonly UsageRow[], values: readonly (number | null)[]): number =>
  peakOf(values.filter((_, index) => rows[index]?.kind === 'instance')).value;

type UsageTableProps = { usage: UsageRows; cursor: TimeCursor; onHighlight(key: string | null): void };

/** The legend of the charts. Peaks keep their text while the cursor moves, and values do not wrap, so that the rows hold still. */
export function UsageTable({ usage, cursor, onHighlight }: UsageTableProps) {
  const { nowMs } = useUsageScope();
  const zone = useZone();
  const { timesMs, rows } = usage;
  const { at } = cursor;
  const summaries = useMemo(
    () =>
      COLUMNS.map(({ name, head }) => {
        const means = usage.rows.map((row) => row.means[name] ?? null);
        const bursts = burstsOf(usage, name);
        const highs = usage.rows.map(({ key }, index) => bursts.get(key)?.value ?? means[index] ?? null);
        return { name, head, means, bursts, highest: largestOf(usage.rows, highs) };
      }),
    [usage],
  );
  const columns = summaries.map(({ name, head, means, bursts, highest }) => {
    const values = at === null ? means : rows.map((row) => row.usage[name]?.[at] ?? null);
    return { name, head, values, bursts, highest, largest: at === null ? highest : largestOf(rows, values) };
  });
  return (
    <table aria-label="Usage by instance" className="w-full table-fixed text-left max-md:block">
      <thead className="border-b border-line text-sm text-faint max-md:sr-only">
        <tr>
          {['Instance', ...COLUMNS.map(({ head }) => head)].map((head) => (
            <th key={head} scope="col" className={`${CELL} font-normal first:w-[16%] nth-2:w-[13%]`}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody className="divide-y divide-line max-md:block">
        {rows.map((row, index) => (
          <tr
            key={row.key}
            onMouseEnter={() => onHighlight(row.key)}
            onMouseLeave={() => onHighlight(null)}
            onFocus={() => onHighlight(row.key)}
            onBlur={() => onHighlight(null)}
            className="grid-cols-2 gap-x-3 gap-y-1 align-baseline hover:bg-hover max-md:grid max-md:px-5 max-md:py-3"
          >
            <th scope="row" className={`${CELL} col-span-2 font-normal`}>
              <UsageRowName row={row} usage={usage} cursor={cursor} />
            </th>
            {columns.map(({ name, head, values, bursts, highest, largest }) => {
              if (row.kind === 'rest' && name !== 'memoryBytes')
                return <td key={name} className="max-md:hidden" />;
              const [value = null, limit, burst] = [
                values[index],
                row.kind === 'instance' ? limitOf(row.instance, name) : undefined,
                bursts.get(row.key),
              ];
              const isPartial = row.kind === 'instance' && row.instance.hasProxy && isOf('network', name);
              const format = (amount: number): string =>
                isPartial ? formatPartialTraffic(amount) : formatUsage(USAGE_SERIES[name].unit, amount);
              const emphasize = (amount: number, top: number, color: string) =>
                row.kind === 'instance' &&
                amount === top &&
                amount >= axisOf(USAGE_SERIES[name].unit).atLeast ? (
                  <strong className={`font-bold ${color}`}>{format(amount)}</strong>
                ) : (
                  format(amount)
                );
              return (
                <td key={name} data-label={head} className={`${CELL} ${PHONE_LABEL} text-soft`}>
                  <div className="truncate">
                    {value === null ? (
                      <span className="text-faint">{describeMissing(row, name)}</span>
                    ) : (
                      emphasize(value, largest, 'text-ink')
                    )}
                    {value !== null && limit !== undefined && (
                      <span className="text-faint"> of {format(limit)}</span>
                    )}
                  </div>
                  {burst && (
                    <Button
                      look="link"
                      onClick={() => cursor.onSelect(burst.at, burst.atMs)}
                      className="text-left text-sm whitespace-normal!"
                    >
                      <span>
                        peak {emphasize(burst.value, highest, at === null ? 'text-ink' : '')}{' '}
                        {formatStepTime(burst.atMs ?? timesMs[burst.at] ?? nowMs, zone, nowMs)}
                        <PeakMember row={row} usage={usage} peak={burst} />
                      </span>
                    </Button>
                  )}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
