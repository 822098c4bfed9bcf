import { memo } from 'react';
import type { Tick } from '../../lib/time-ticks.ts';
import { Leadership } from '../../components/lanes/Leadership.tsx';
import { MemberLane, type VisibleSources } from '../../components/lanes/MemberLane.tsx';
import { Grid } from '../../components/lanes/Overlays.tsx';
import type { TimelineData } from './timeline-data.ts';
import type { TimelineScale } from './slide.ts';

export type VisibleLane = { index: number; top: number };

type TracksProps = {
  line: TimelineScale;
  timeline: TimelineData;
  ticks: readonly Tick[];
  visibleLanes: readonly VisibleLane[];
  sources: VisibleSources;
  leader: boolean;
  firstMs: number;
  rowPx: number;
  topPx: number;
};

/** Draws each member's status history and the line that marks the database leader. */
export const Tracks = memo(function Tracks(props: TracksProps) {
  const { line, timeline, ticks, visibleLanes, sources, leader, firstMs, rowPx, topPx } = props;
  return (
    <>
      <Grid {...line} ticks={ticks} firstMs={firstMs} />
      {visibleLanes.map(({ index, top }) => {
        const row = timeline.rows[index];
        if (row === undefined) return null;
        const { lxdMs, oursMs } = timeline.lastSeen(row);
        return (
          <div key={row.name} style={{ top, height: rowPx }} className="absolute inset-x-0 overflow-hidden">
            <MemberLane
              {...line}
              lxdMs={lxdMs}
              oursMs={oursMs}
              lane={row.lane}
              endMs={timeline.endMs}
              events={timeline.eventsOf(row.name)}
              shown={sources}
              rowPx={rowPx}
            />
          </div>
        );
      })}
      {leader && (
        <Leadership {...line} leaders={timeline.leaders} rows={timeline.rows} rowPx={rowPx} topPx={topPx} />
      )}
    </>
  );
});
