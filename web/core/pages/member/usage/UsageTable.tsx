import { useMemo } from 'react';
import { USAGE_SERIES } from '~wire/usage-series.ts';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { formatClock, formatDay } from '#web/lib/time/instant.ts';
import { Button } from '#web/ui/Button.tsx';
import { useMember } from '../member-context.tsx';
import { type ShareSeries, type UsageRow, type UsageRows, burstsOf, meanOf } from './usage-rows.ts';
import { UsageRowName } from './UsageRowName.tsx';

const COLUMNS = [
  { name: 'cpuCores', head: 'CPU' },
  { name: 'memoryBytes', head: 'Memory' },
  { name: 'receivedBytesPerSecond', head: 'Received' },
  { name: 'sentBytesPerSecond', head: 'Sent' },
  { name: 'readBytesPerSecond', head: 'Read' },
  { name: 'writtenBytesPerSecond', head: 'Written' },
] as const;

const CELL = 'md:px-2 md:py-1.5 md:first:pl-5 md:last:pr-5';
const PHONE_LABEL =
  'max-md:before:block max-md:before:text-sm max-md:before:text-faint max-md:before:content-[attr(data-label)]';

function limitOf(row: UsageRow, name: ShareSeries): number | undefined {
  if (row.kind !== 'instance') return undefined;
  if (name === 'cpuCores') return row.instance.cpuLimitCores;
  return name === 'memoryBytes' ? row.instance.memoryLimitBytes : undefined;
}

function describeMissing(row: UsageRow, name: ShareSeries): string {
  if (row.usage[name] !== undefined) return '–';
  const isDisk = name === 'readBytesPerSecond' || name === 'writtenBytesPerSecond';
  return isDisk && row.kind === 'instance' && row.instance.isOnZfs ? 'not measured on ZFS' : 'not measured';
}

type UsageTableProps = { usage: UsageRows; cursor: TimeCursor; onHighlight(key: string | null): void };

/** The legend of the charts. Peaks stay while the cursor moves, and values do not wrap, so that the rows hold still. */
export function UsageTable({ usage, cursor, onHighlight }: UsageTableProps) {
  const { nowMs } = useMember();
  const zone = useZone();
  const { timesMs, rows } = usage;
  const { at } = cursor;
  const summaries = useMemo(
    () =>
      COLUMNS.map(({ name, head }) => ({
        name,
        head,
        means: usage.rows.map((row) => meanOf(row, name, usage.recorded)),
        bursts: burstsOf(usage, name),
      })),
    [usage],
  );
  const columns = summaries.map(({ name, head, means, bursts }) => {
    const values = at === null ? means : rows.map((row) => row.usage[name]?.[at] ?? null);
    const candidates = [
      ...values.filter((_, index) => rows[index]?.kind === 'instance'),
      ...rows.flatMap(({ kind, key }) =>
        at === null && kind === 'instance' ? (bursts.get(key)?.value ?? []) : [],
      ),
    ];
    const largest = Math.max(0, ...candidates.map((value) => value ?? 0));
    return { name, head, values, bursts, largest };
  });
  const timeOf = (step: number): string => {
    const timeMs = timesMs[step] ?? nowMs;
    const day = formatDay(timeMs, zone, nowMs)?.replace(/ \d+$/, ',') ?? 'at';
    return `${day} ${formatClock(timeMs, zone).slice(0, 5)}`.replaceAll(' ', '\u00A0');
  };
  return (
    <table aria-label="Usage by instance" className="w-full table-fixed text-left max-md:block">
      <thead className="border-b border-line text-sm text-faint max-md:sr-only">
        <tr>
          {['Instance', ...COLUMNS.map(({ head }) => head)].map((head) => (
            <th key={head} scope="col" className={`${CELL} font-normal first:w-[17%] nth-3:w-[17%]`}>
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
              <UsageRowName row={row} timesMs={timesMs} selected={cursor.selected} />
            </th>
            {columns.map(({ name, head, values, bursts, largest }) => {
              if (row.kind === 'rest' && name !== 'memoryBytes')
                return <td key={name} className="max-md:hidden" />;
              const [value = null, limit, burst] = [values[index], limitOf(row, name), bursts.get(row.key)];
              const format = (amount: number): string => formatUsage(USAGE_SERIES[name].unit, amount);
              const emphasize = (amount: number) =>
                row.kind === 'instance' && amount === largest && amount > 0 ? (
                  <strong className="font-bold text-ink">{format(amount)}</strong>
                ) : (
                  format(amount)
                );
              return (
                <td key={name} data-label={head} className={`${CELL} ${PHONE_LABEL} text-soft`}>
                  <div className="truncate">
                    {value === null ? (
                      <span className="text-faint">{describeMissing(row, name)}</span>
                    ) : (
                      emphasize(value)
                    )}
                    {value !== null && limit !== undefined && (
                      <span className="text-faint"> of {format(limit)}</span>
                    )}
                  </div>
                  {burst && (
                    <Button
                      look="link"
                      onClick={() => cursor.onSelect(burst.at)}
                      className="text-left text-sm whitespace-normal!"
                    >
                      <span>
                        peak {at === null ? emphasize(burst.value) : format(burst.value)} {timeOf(burst.at)}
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
