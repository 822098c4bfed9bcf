import { useState } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { formatEnd, formatInstant } from '#web/lib/time/instant.ts';
import { type Bounds, indexAt, toMs, toPx, toSegments } from '#web/lib/time/intervals.ts';
import { Input } from '#web/ui/Field.tsx';
import { useSize } from '#web/ui/useSize.ts';
import { minWidthPx, statusBands } from './bands.ts';
import type { LaneStates } from './lane-states.ts';
import { BrushMark } from './Overlays.tsx';
import { Track, TrackTextures } from './Track.tsx';

const RIBBON_PX = 32;
const BANDS = statusBands(RIBBON_PX);

/** `note` is shown while no interval is selected. */
type RibbonProps = { states: LaneStates; bounds: Bounds; note: string };

/** A single lane. Hovering or using the arrow keys shows the details of an interval. */
export function Ribbon({ states: spans, bounds, note }: RibbonProps) {
  const zone = useZone();
  const at = useAt();
  const { ref, size } = useSize();
  const [selected, setSelected] = useState<number | null>(null);
  const last = spans.length - 1;
  const index = selected === null ? last : Math.min(selected, last);
  const span = spans[index];
  if (span === undefined) return <p className="px-5 py-2.5 text-sm text-soft">{note}</p>;
  const widthPx = size?.widthPx ?? 0;
  const time = (atMs: number): string => formatInstant(atMs, zone, bounds.toMs);
  const edge = at === 'live' ? 'now' : 'then';
  const end = span.toMs < bounds.toMs ? formatEnd(span.fromMs, span.toMs, zone, bounds.toMs) : edge;
  const reading = `${time(span.fromMs)} to ${end}, ${formatDuration(span.toMs - span.fromMs)}: ${span.value.label}`;
  return (
    <div className="flex flex-col px-5 py-1.5">
      <div
        ref={ref}
        style={{ height: RIBBON_PX }}
        onPointerMove={(event) => {
          const { left, width } = event.currentTarget.getBoundingClientRect();
          const atMs = toMs(event.clientX - left, bounds, width);
          const hoveredIndex = indexAt(spans, Math.min(Math.max(atMs, bounds.fromMs), bounds.toMs - 1));
          if (hoveredIndex >= 0) setSelected(hoveredIndex);
        }}
        onPointerLeave={() => setSelected(null)}
        className="relative cursor-crosshair rounded-sm outline-offset-2 outline-accent has-focus-visible:outline-2"
      >
        {/* This slider lets keyboard and screen reader users step through the intervals. */}
        <span className="sr-only">
          <Input
            type="range"
            aria-label="Status over time"
            max={last}
            value={index}
            aria-valuetext={reading}
            onChange={({ target }) => setSelected(Number(target.value))}
            onBlur={() => setSelected(null)}
          />
        </span>
        <TrackTextures />
        <svg aria-hidden="true" width={widthPx} height={RIBBON_PX} className="absolute inset-0 top-0.5">
          <Track
            pieces={toSegments(spans, ({ shape }) => shape, minWidthPx, bounds, widthPx)}
            bands={BANDS}
          />
        </svg>
        {selected !== null && (
          <BrushMark fromPx={toPx(span.fromMs, bounds, widthPx)} toPx={toPx(span.toMs, bounds, widthPx)} />
        )}
      </div>
      <div className="flex flex-wrap justify-between gap-x-4 text-sm text-faint">
        <span>{time(bounds.fromMs)}</span>
        <p className="text-soft max-md:order-last max-md:w-full">
          {selected === null ? note : <bdi aria-hidden="true">{reading}</bdi>}
        </p>
        <span>{edge}</span>
      </div>
    </div>
  );
}
