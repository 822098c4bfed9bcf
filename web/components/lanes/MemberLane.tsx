import { memo, useMemo } from 'react';
import { type Bounds, clustersOf, piecesOf } from '../../lib/stretches.ts';
import { Chips } from './Chips.tsx';
import { Track } from './Track.tsx';
import { APART_PX, leastPx, oursBands, statusBands } from './bands.ts';
import { type Lane, endLane, oursShape, statusKind, statusShape } from './member-lanes.ts';

/** Whether to draw the reported status and the probe result. */
export type Witnesses = { status: boolean; ours: boolean };

type MemberLaneProps = {
  lane: Lane;
  /**
   * The end of the lane. The next two times are the last observation from each source, capped at the end of
   * the drawn range.
   */
  endMs: number;
  lxdMs: number;
  oursMs: number;
  happenings: readonly { atMs: number }[];
  shown: Witnesses;
  bounds: Bounds;
  widthPx: number;
  rowPx: number;
};

/**
 * One member's history: the reported status as a band, the probe result as a line below it, and events as
 * ticks.
 */
export const MemberLane = memo(function MemberLane({
  lane,
  endMs,
  lxdMs,
  oursMs,
  happenings,
  shown,
  bounds,
  widthPx,
  rowPx,
}: MemberLaneProps) {
  const bands = useMemo(() => ({ status: statusBands(rowPx), ours: oursBands(rowPx) }), [rowPx]);
  const { status, ours } = useMemo(
    () => endLane(lane, { lxdMs, oursMs }, endMs),
    [lane, lxdMs, oursMs, endMs],
  );
  const seen = piecesOf(ours, oursShape, leastPx, bounds, widthPx);
  // Leave unprobed intervals blank, because hatching on such a thin line would look dotted.
  seen.delete('unknown');
  return (
    <>
      <svg aria-hidden="true" width={widthPx} height={rowPx} className="absolute inset-0">
        {shown.status && (
          <Track pieces={piecesOf(status, statusKind, leastPx, bounds, widthPx)} bands={bands.status} />
        )}
        {shown.ours && <Track pieces={seen} bands={bands.ours} />}
        <path
          d={clustersOf(happenings, bounds, widthPx, APART_PX)
            .map(({ x }) => `M${Math.round(x) - 1} 1h2v5h-2z`)
            .join('')}
          className="fill-soft"
        />
      </svg>
      {shown.status && (
        <Chips
          stretches={status}
          bounds={bounds}
          widthPx={widthPx}
          bands={bands.status}
          labelOf={({ value }) => {
            const shape = statusShape(value);
            return typeof value !== 'string' || shape === 'online' ? null : { shape, word: value };
          }}
        />
      )}
    </>
  );
});
