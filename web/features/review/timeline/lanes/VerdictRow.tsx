import { DATA_GAP_LABELS } from '~domain/text/data-gap.ts';
import { minWidthPx, statusBands } from '#web/core/components/lanes/bands.ts';
import { Chips } from '#web/core/components/lanes/Chips.tsx';
import { levelShape } from '#web/core/components/lanes/member-lanes.ts';
import { Track } from '#web/core/components/lanes/Track.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Bounds, indexAt, toSegments, within } from '#web/lib/time/intervals.ts';
import type { TimelineData } from '../timeline-data.ts';
import { HEAD_ROW_PX } from './geometry.ts';

const BANDS = statusBands(HEAD_ROW_PX);

type VerdictRowProps = Pick<TimelineData, 'levels' | 'gaps'> & { bounds: Bounds; widthPx: number };

/** Draws the cluster status over time and labels each data gap with its cause. */
export function VerdictRow({ levels, gaps, bounds, widthPx }: VerdictRowProps) {
  const isInGap = (atMs: number): boolean => indexAt(gaps, atMs) >= 0;
  return (
    <>
      <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
        <Track pieces={toSegments(levels, levelShape, minWidthPx, bounds, widthPx)} bands={BANDS} />
      </svg>
      <Chips
        intervals={levels}
        bounds={bounds}
        widthPx={widthPx}
        bands={BANDS}
        labelOf={({ value, fromMs }) =>
          value === 'ok' || (value === 'unknown' && isInGap(fromMs)) ? null : LEVEL_STYLES[value]
        }
      />
      <Chips
        // A label would cover an outage that was discovered afterwards.
        intervals={gaps.filter((gap) => within(levels, gap).every(({ value }) => value !== 'critical'))}
        bounds={bounds}
        widthPx={widthPx}
        bands={BANDS}
        labelOf={({ value }) => ({ shape: 'unknown', label: DATA_GAP_LABELS[value] })}
      />
    </>
  );
}
