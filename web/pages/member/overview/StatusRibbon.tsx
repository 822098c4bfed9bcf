import { useMemo, useState } from 'react';
import { formatDuration } from '~domain/duration.ts';
import type { StatusSpan, StatusHistory } from '~wire/series.ts';
import { Leadership } from '../../../components/lanes/Leadership.tsx';
import { MemberLane } from '../../../components/lanes/MemberLane.tsx';
import { BrushMark } from '../../../components/lanes/Overlays.tsx';
import { TrackTextures } from '../../../components/lanes/Track.tsx';
import { lanesOf, probeStateOf, laneProbeLabel } from '../../../components/lanes/member-lanes.ts';
import { formatInstant } from '../../../lib/instant.ts';
import {
  type Bounds,
  type ValueInterval,
  endedAt,
  indexAt,
  toIntervals,
  toMs,
  toPx,
  within,
} from '../../../lib/intervals.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useAt } from '../../../url/at.tsx';
import { useZone } from '../../../url/display.tsx';

type StatusRibbonProps = {
  name: string;
  trails: StatusHistory;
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

const ROW_PX = 44;
const SOURCES = { status: true, ours: true };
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
export function StatusRibbon({ name, trails, spans, knownUntilMs, bounds, product }: StatusRibbonProps) {
  const zone = useZone();
  const at = useAt();
  const { ref, size } = useSize();
  const [selected, setSelected] = useState<number | null>(null);
  const lane = useMemo(() => lanesOf(trails.members)(name), [trails, name]);
  const last = spans.length - 1;
  const index = selected === null ? last : Math.min(selected, last);
  const span = spans[index];
  if (span === undefined) return null;
  const line = { bounds, widthPx: size?.widthPx ?? 0 };
  const leaders = endedAt(
    toIntervals(trails.leaders, ({ member }) => member),
    null,
    knownUntilMs,
    bounds.toMs,
  );
  const time = (atMs: number): string => formatInstant(atMs, zone, bounds.toMs);
  const edge = at === 'live' ? 'now' : 'then';
  const end = span.toMs < bounds.toMs ? time(span.toMs) : edge;
  const leaderSuffix = within(leaders, span).some(({ value }) => value === name) ? '; leader' : '';
  const reading = `${time(span.fromMs)} to ${end}, ${formatDuration(span.toMs - span.fromMs)}: ${describeSpan(span.value, product)}${leaderSuffix}`;
  return (
    <div className="flex flex-col gap-2 px-5 py-3">
      <div
        ref={ref}
        style={{ height: ROW_PX }}
        onPointerMove={(event) => {
          const { left, width } = event.currentTarget.getBoundingClientRect();
          const atMs = toMs(event.clientX - left, bounds, width);
          const hoveredIndex = indexAt(spans, Math.min(Math.max(atMs, bounds.fromMs), bounds.toMs - 1));
          if (hoveredIndex >= 0) setSelected(hoveredIndex);
        }}
        onPointerLeave={() => setSelected(null)}
        className="relative cursor-crosshair rounded-sm bg-sunken outline-offset-2 outline-accent has-focus-visible:outline-2"
      >
        {/* This slider lets keyboard and screen reader users step through the intervals. */}
        <input
          type="range"
          aria-label="Status over time"
          max={last}
          value={index}
          aria-valuetext={reading}
          onChange={({ target }) => setSelected(Number(target.value))}
          onBlur={() => setSelected(null)}
          className="sr-only"
        />
        <TrackTextures />
        <MemberLane
          {...line}
          lane={lane}
          endMs={bounds.toMs}
          lxdMs={knownUntilMs}
          oursMs={knownUntilMs}
          events={NO_EVENTS}
          shown={SOURCES}
          rowPx={ROW_PX}
        />
        <Leadership {...line} leaders={leaders} rows={[{ name }]} rowPx={ROW_PX} topPx={0} />
        {selected !== null && (
          <BrushMark
            fromPx={toPx(span.fromMs, bounds, line.widthPx)}
            toPx={toPx(span.toMs, bounds, line.widthPx)}
          />
        )}
      </div>
      <div className="flex flex-wrap justify-between gap-x-4 text-sm text-faint">
        <span>{time(bounds.fromMs)}</span>
        <p aria-hidden="true" className="text-soft max-md:order-last max-md:w-full">
          <bdi>{reading}</bdi>
        </p>
        <span>{edge}</span>
      </div>
    </div>
  );
}
