import { type ReactNode, useState } from 'react';
import { UNSHARED_NOTE, isUnshared } from '~domain/resources/sizes.ts';
import type { ChartRange } from '~wire/series.ts';
import { BINARY_STEPS, valueAt } from '#web/core/components/charts/chart-data.ts';
import { ShowLatest } from '#web/core/components/charts/ShowLatest.tsx';
import { StackedChart } from '#web/core/components/charts/StackedChart.tsx';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { RANGE_CHOICES } from '#web/core/url/chart-range.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatBytes, formatCount } from '#web/lib/text/units.ts';
import { formatInstant } from '#web/lib/time/instant.ts';
import { useMember } from '../member-context.tsx';
import { HolderTable } from './HolderTable.tsx';
import type { PoolHistory } from './pool-history.ts';

type PoolSpaceProps = {
  pool: PoolHistory;
  timesMs: readonly number[];
  range: ChartRange;
  cursor: TimeCursor;
  /** Says why the pool reports no sizes. */
  unsizedNote: ReactNode;
};

export const POOL_NOTE = 'px-5 py-2 text-sm text-soft';

/** Shows a pool's history, and what holds its space. */
export function PoolSpace({ pool, timesMs, range, cursor, unsizedNote }: PoolSpaceProps) {
  const { nowMs } = useMember();
  const zone = useZone();
  const [highlighted, setHighlighted] = useState<string | null>(null);
  const { name, rows, areas, lines, hasValues, isPartlySized } = pool;
  const timeMs = cursor.at === null ? undefined : timesMs[cursor.at];
  const used = valueAt(lines[0].values, cursor.at);
  const growthHead = isPartlySized
    ? 'Recorded growth'
    : `Growth in ${RANGE_CHOICES.find(({ value }) => value === range)?.text ?? 'this range'}`;
  const note = describeLimits(pool, Boolean(unsizedNote));
  return (
    <>
      {!hasValues && <p className={POOL_NOTE}>No usage was recorded in this time range.</p>}
      {hasValues && (
        <figure aria-label={`Used space of pool ${name}`} className="px-5 py-2">
          <figcaption className="flex h-7 items-center gap-x-3 text-sm whitespace-nowrap">
            <span className="one-line text-soft">
              {timeMs === undefined
                ? 'Used space'
                : `${used === null ? 'No data' : `${formatBytes(used)} used`} at ${formatInstant(timeMs, zone, nowMs)}`}
            </span>
            <ShowLatest cursor={cursor} className="ml-auto shrink-0" />
          </figcaption>
          <StackedChart
            title={`Used space of pool ${name}`}
            timesMs={timesMs}
            areas={areas}
            lines={lines}
            highlighted={highlighted}
            atLeast={pool.atLeast}
            increments={BINARY_STEPS}
            format={formatBytes}
            cursor={cursor}
            nowMs={nowMs}
          />
        </figure>
      )}
      {rows.length > 0 && (
        <HolderTable pool={pool} at={cursor.at} growthHead={growthHead} onPoint={setHighlighted} />
      )}
      {note !== '' && <p className={POOL_NOTE}>{note}</p>}
      {unsizedNote}
    </>
  );
}

/** Explains a missing stack and the sizes, and counts what neither the table nor another note accounts for. */
function describeLimits(pool: PoolHistory, hasUnsizedNote: boolean): string {
  const { rows, areas, hasValues, unsized, unsizedVolumes, areVolumesDenied } = pool;
  const isUnstacked = areas.length === 0;
  const notes = [
    isUnstacked &&
      hasValues &&
      rows.length > 0 &&
      'The sizes add up to more than the pool uses, as they can with clones, compression or thin volumes.',
    isUnstacked &&
      unsized > 0 &&
      !hasUnsizedNote &&
      `No size is known for ${formatCount(unsized)} ${unsized === 1 ? 'instance' : 'instances'} on this pool.`,
    unsizedVolumes > 0 &&
      `No size is known for ${formatCount(unsizedVolumes)} custom ${unsizedVolumes === 1 ? 'volume' : 'volumes'}.`,
    areVolumesDenied && "Custom volumes are not listed, because Rollcall's certificate may not read them.",
    rows.some(isUnshared) &&
      `${UNSHARED_NOTE} Growth counts from the latest change of its snapshots, and includes data that is no longer shared.`,
  ];
  return notes.filter(Boolean).join(' ');
}
