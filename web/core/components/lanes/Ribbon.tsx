import { type ReactNode, useState } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { formatInstant } from '../../../lib/time/instant.ts';
import { type Bounds, indexAt, toMs, toPx } from '../../../lib/time/intervals.ts';
import { Input } from '../../../ui/Field.tsx';
import { useSize } from '../../../ui/useSize.ts';
import { useAt } from '../../url/at.tsx';
import { useZone } from '../../url/display.tsx';
import { BrushMark } from './Overlays.tsx';
import { TrackTextures } from './Track.tsx';

export const RIBBON_PX = 44;

type RibbonProps<Span> = {
  label: string;
  /** Oldest first. */
  spans: readonly Span[];
  bounds: Bounds;
  describe(span: Span): string;
  /** Draws the lane, `RIBBON_PX` high. */
  draw(widthPx: number): ReactNode;
};

/** The frame for a single lane. Hovering or using the arrow keys shows the details of an interval. */
export function Ribbon<Span extends Bounds>({ label, spans, bounds, describe, draw }: RibbonProps<Span>) {
  const zone = useZone();
  const at = useAt();
  const { ref, size } = useSize();
  const [selected, setSelected] = useState<number | null>(null);
  const last = spans.length - 1;
  const index = selected === null ? last : Math.min(selected, last);
  const span = spans[index];
  if (span === undefined) return null;
  const widthPx = size?.widthPx ?? 0;
  const time = (atMs: number): string => formatInstant(atMs, zone, bounds.toMs);
  const edge = at === 'live' ? 'now' : 'then';
  const end = span.toMs < bounds.toMs ? time(span.toMs) : edge;
  const reading = `${time(span.fromMs)} to ${end}, ${formatDuration(span.toMs - span.fromMs)}: ${describe(span)}`;
  return (
    <div className="flex flex-col gap-2 px-5 py-3">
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
        className="relative cursor-crosshair rounded-sm bg-sunken outline-offset-2 outline-accent has-focus-visible:outline-2"
      >
        {/* This slider lets keyboard and screen reader users step through the intervals. */}
        <span className="sr-only">
          <Input
            type="range"
            aria-label={label}
            max={last}
            value={index}
            aria-valuetext={reading}
            onChange={({ target }) => setSelected(Number(target.value))}
            onBlur={() => setSelected(null)}
          />
        </span>
        <TrackTextures />
        {draw(widthPx)}
        {selected !== null && (
          <BrushMark fromPx={toPx(span.fromMs, bounds, widthPx)} toPx={toPx(span.toMs, bounds, widthPx)} />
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
