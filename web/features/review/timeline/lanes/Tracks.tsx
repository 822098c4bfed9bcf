import { memo } from 'react';
import { Leadership } from '#web/core/components/lanes/Leadership.tsx';
import { Grid } from '#web/core/components/lanes/Overlays.tsx';
import type { Tick } from '#web/lib/time/time-ticks.ts';
import type { TimelineScale } from '../navigation/slide.ts';
import type { TimelineData } from '../timeline-data.ts';
import { StateTrack } from './StateTrack.tsx';

export type VisibleLane = { index: number; top: number };

type TracksProps = {
  line: TimelineScale;
  timeline: TimelineData;
  ticks: readonly Tick[];
  visibleLanes: readonly VisibleLane[];
  firstMs: number;
  rowPx: number;
  topPx: number;
};

/** Draws the visible lanes and the line that marks the database leader. */
export const Tracks = memo(function Tracks(props: TracksProps) {
  const { line, timeline, ticks, visibleLanes, firstMs, rowPx, topPx } = props;
  const rows = timeline.lanes.map(({ name, subject, evidence }) => ({
    name: subject.kind === 'member' && evidence === undefined ? name : null,
  }));
  return (
    <>
      <Grid {...line} ticks={ticks} firstMs={firstMs} />
      {visibleLanes.map(({ index, top }) => {
        const row = timeline.lanes[index];
        if (row === undefined) return null;
        return (
          <div key={row.key} style={{ top, height: rowPx }} className="absolute inset-x-0 overflow-hidden">
            <StateTrack
              {...line}
              states={row.states}
              events={timeline.showsTicks ? row.events : []}
              rowPx={rowPx}
            />
          </div>
        );
      })}
      {timeline.showsTicks && (
        <Leadership {...line} leaders={timeline.leaders} rows={rows} rowPx={rowPx} topPx={topPx} />
      )}
    </>
  );
});
