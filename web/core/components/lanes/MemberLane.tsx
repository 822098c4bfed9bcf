import { memo, useMemo } from 'react';
import { type Bounds, groupByPixel, toSegments } from '../../../lib/time/intervals.ts';
import { Chips } from './Chips.tsx';
import { Track } from './Track.tsx';
import { MIN_TICK_GAP_PX, minWidthPx, probeBands, statusBands } from './bands.ts';
import { type Lane, endLane, laneProbeShape, statusKind, statusShape } from './member-lanes.ts';

/** Whether to draw the reported status and the probe result. */
export type VisibleSources = { status: boolean; probe: boolean };

type MemberLaneProps = {
  lane: Lane;
  endMs: number;
  /** When the reported status was last observed, capped at the end of the drawn range. */
  lxdMs: number;
  /** When the probe result was last observed, capped at the end of the drawn range. */
  probeMs: number;
  events: readonly { atMs: number }[];
  shown: VisibleSources;
  bounds: Bounds;
  widthPx: number;
  rowPx: number;
};

/**
 * Draws one member's timeline row: a band for the reported status, a line below it for the probe result, and
 * tick marks for events.
 */
export const MemberLane = memo(function MemberLane({
  lane,
  endMs,
  lxdMs,
  probeMs,
  events,
  shown,
  bounds,
  widthPx,
  rowPx,
}: MemberLaneProps) {
  const bands = useMemo(() => ({ status: statusBands(rowPx), probe: probeBands(rowPx) }), [rowPx]);
  const { status, probe } = useMemo(
    () => endLane(lane, { lxdMs, probeMs }, endMs),
    [lane, lxdMs, probeMs, endMs],
  );
  const probeSegments = toSegments(probe, laneProbeShape, minWidthPx, bounds, widthPx);
  // Leave unprobed intervals blank, because hatching on such a thin line would look dotted.
  probeSegments.delete('unknown');
  return (
    <>
      <svg aria-hidden="true" width={widthPx} height={rowPx} className="absolute inset-0">
        {shown.status && (
          <Track pieces={toSegments(status, statusKind, minWidthPx, bounds, widthPx)} bands={bands.status} />
        )}
        {shown.probe && <Track pieces={probeSegments} bands={bands.probe} />}
        <path
          d={groupByPixel(events, bounds, widthPx, MIN_TICK_GAP_PX)
            .map(({ x }) => `M${Math.round(x) - 1} 1h2v5h-2z`)
            .join('')}
          className="fill-soft"
        />
      </svg>
      {shown.status && (
        <Chips
          intervals={status}
          bounds={bounds}
          widthPx={widthPx}
          bands={bands.status}
          labelOf={({ value }) => {
            const shape = statusShape(value);
            return typeof value !== 'string' || shape === 'online' ? null : { shape, label: value };
          }}
        />
      )}
    </>
  );
});
