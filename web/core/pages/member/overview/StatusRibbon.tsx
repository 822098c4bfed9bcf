import { useMemo } from 'react';
import type { StatusSpan, StatusHistory } from '~wire/series.ts';
import { Leadership } from '../../../components/lanes/Leadership.tsx';
import { MemberLane } from '../../../components/lanes/MemberLane.tsx';
import { RIBBON_PX, Ribbon } from '../../../components/lanes/Ribbon.tsx';
import { lanesOf, probeStateOf, laneProbeLabel } from '../../../components/lanes/member-lanes.ts';
import {
  type Bounds,
  type ValueInterval,
  endedAt,
  toIntervals,
  within,
} from '../../../../lib/time/intervals.ts';

type StatusRibbonProps = {
  name: string;
  statusHistory: StatusHistory;
  /**
   * The member's status history up to the current time, oldest first. Each interval has a reported status and
   * a probe result.
   */
  spans: readonly ValueInterval<StatusSpan>[];
  /** The time of the latest data. */
  knownUntilMs: number;
  bounds: Bounds;
  product: string;
};

const SOURCES = { status: true, probe: true };
const NO_EVENTS: readonly never[] = [];

/** Describes the reported status and probe state of one interval. */
export function describeSpan(span: StatusSpan, product: string): string {
  const reported = span.status === null ? `${product}: no data` : `${product} reported ${span.status}`;
  return `${reported}; ${laneProbeLabel(probeStateOf(span))}`;
}

/**
 * Shows one member's status history as a bar. Hovering or using the arrow keys shows the details of an
 * interval.
 */
export function StatusRibbon({
  name,
  statusHistory,
  spans,
  knownUntilMs,
  bounds,
  product,
}: StatusRibbonProps) {
  const lane = useMemo(() => lanesOf(statusHistory.members)(name), [statusHistory, name]);
  const leaders = endedAt(
    toIntervals(statusHistory.leaders, ({ member }) => member),
    null,
    knownUntilMs,
    bounds.toMs,
  );
  const describe = (span: ValueInterval<StatusSpan>): string => {
    const leaderSuffix = within(leaders, span).some(({ value }) => value === name) ? '; leader' : '';
    return `${describeSpan(span.value, product)}${leaderSuffix}`;
  };
  return (
    <Ribbon
      label="Status over time"
      spans={spans}
      bounds={bounds}
      describe={describe}
      draw={(widthPx) => (
        <>
          <MemberLane
            bounds={bounds}
            widthPx={widthPx}
            lane={lane}
            endMs={bounds.toMs}
            lxdMs={knownUntilMs}
            probeMs={knownUntilMs}
            events={NO_EVENTS}
            shown={SOURCES}
            rowPx={RIBBON_PX}
          />
          <Leadership
            bounds={bounds}
            widthPx={widthPx}
            leaders={leaders}
            rows={[{ name }]}
            rowPx={RIBBON_PX}
            topPx={0}
          />
        </>
      )}
    />
  );
}
