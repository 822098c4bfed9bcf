import { LEVEL_LOOKS } from '../../lib/levels.ts';
import { type Bounds, indexAt, piecesOf } from '../../lib/stretches.ts';
import { Chips } from '../../components/lanes/Chips.tsx';
import { Track } from '../../components/lanes/Track.tsx';
import { BLIND_CAUSE_WORDS } from '~wire/moment.ts';
import { leastPx, statusBands } from '../../components/lanes/bands.ts';
import { HEAD_ROW_PX } from './geometry.ts';
import { levelShape } from '../../components/lanes/member-lanes.ts';
import type { TimelineData } from './timeline-data.ts';

const BANDS = statusBands(HEAD_ROW_PX);

type VerdictRowProps = Pick<TimelineData, 'levels' | 'gaps'> & { bounds: Bounds; widthPx: number };

/** Draws the cluster status over time and labels each data gap with its cause. */
export function VerdictRow({ levels, gaps, bounds, widthPx }: VerdictRowProps) {
  const unseen = (atMs: number): boolean => indexAt(gaps, atMs) >= 0;
  return (
    <>
      <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
        <Track pieces={piecesOf(levels, levelShape, leastPx, bounds, widthPx)} bands={BANDS} />
      </svg>
      <Chips
        stretches={levels}
        bounds={bounds}
        widthPx={widthPx}
        bands={BANDS}
        labelOf={({ value, fromMs }) => (value === 'ok' || unseen(fromMs) ? null : LEVEL_LOOKS[value])}
      />
      <Chips
        stretches={gaps}
        bounds={bounds}
        widthPx={widthPx}
        bands={BANDS}
        labelOf={({ value }) => ({ shape: 'unknown', word: BLIND_CAUSE_WORDS[value] })}
      />
    </>
  );
}
