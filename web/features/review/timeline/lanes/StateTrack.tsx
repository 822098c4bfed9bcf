import { MIN_TICK_GAP_PX, minWidthPx, statusBands } from '#web/core/components/lanes/bands.ts';
import { Chips } from '#web/core/components/lanes/Chips.tsx';
import { Track } from '#web/core/components/lanes/Track.tsx';
import { groupByPixel, toSegments } from '#web/lib/time/intervals.ts';
import type { TimelineScale } from '../navigation/slide.ts';
import type { SubjectLane } from './subject-lanes.ts';

type StateTrackProps = TimelineScale & Pick<SubjectLane, 'states' | 'events'> & { rowPx: number };

/** Draws one lane: a band for its states and tick marks for its events. */
export function StateTrack({ states, events, rowPx, ...line }: StateTrackProps) {
  const { bounds, widthPx } = line;
  const bands = statusBands(rowPx);
  const ticks = groupByPixel(events, bounds, widthPx, MIN_TICK_GAP_PX);
  return (
    <div className="absolute inset-0 top-0.5">
      <svg aria-hidden="true" width={widthPx} height={rowPx}>
        <Track pieces={toSegments(states, ({ shape }) => shape, minWidthPx, bounds, widthPx)} bands={bands} />
        <path
          d={ticks.map(({ x }) => `M${Math.round(x) - 1} ${rowPx - 9}h2v5h-2z`).join('')}
          className="fill-soft"
        />
      </svg>
      <Chips
        {...line}
        intervals={states}
        bands={bands}
        labelOf={({ value: { shape, label } }) =>
          shape === null || shape === 'online' || shape === 'unknown' ? null : { shape, label }
        }
      />
    </div>
  );
}
