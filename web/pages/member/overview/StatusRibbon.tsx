import { useMemo, useState } from 'react';
import { formatDuration } from '~domain/duration.ts';
import type { Span, Trails } from '~wire/series.ts';
import { Leadership } from '../../../components/lanes/Leadership.tsx';
import { MemberLane } from '../../../components/lanes/MemberLane.tsx';
import { BrushMark } from '../../../components/lanes/Overlays.tsx';
import { TrackTextures } from '../../../components/lanes/Track.tsx';
import { lanesOf, oursOf, oursWord } from '../../../components/lanes/member-lanes.ts';
import { formatInstant } from '../../../lib/instant.ts';
import {
  type Bounds,
  type Stretch,
  endedAt,
  indexAt,
  stretchesOf,
  toMs,
  toPx,
  within,
} from '../../../lib/stretches.ts';
import { useSize } from '../../../ui/useSize.ts';
import { useAt } from '../../../url/at.tsx';
import { useZone } from '../../../url/display.tsx';

type StatusRibbonProps = {
  name: string;
  trails: Trails;
  /** Intervals of combined reported status and probe state, oldest first, up to the current time. */
  spans: readonly Stretch<Span>[];
  /** The time of the latest data. */
  knownUntilMs: number;
  bounds: Bounds;
  product: string;
};

const ROW_PX = 44;
const WITNESSES = { status: true, ours: true };
const NOTHING: readonly never[] = [];

/** Describes the reported status and probe state of one interval. */
export function spanWords(span: Span, product: string): string {
  const theirs = span.status === null ? `${product}: no data` : `${product} reported ${span.status}`;
  return `${theirs}; ${oursWord(oursOf(span))}`;
}

/** Shows one member's timeline lane. Hovering or using the arrow keys shows the details of an interval. */
export function StatusRibbon({ name, trails, spans, knownUntilMs, bounds, product }: StatusRibbonProps) {
  const zone = useZone();
  const at = useAt();
  const { ref, size } = useSize();
  const [chosen, setChosen] = useState<number | null>(null);
  const lane = useMemo(() => lanesOf(trails.members)(name), [trails, name]);
  const last = spans.length - 1;
  const index = chosen === null ? last : Math.min(chosen, last);
  const span = spans[index];
  if (span === undefined) return null;
  const line = { bounds, widthPx: size?.widthPx ?? 0 };
  const leaders = endedAt(
    stretchesOf(trails.leaders, ({ member }) => member),
    null,
    knownUntilMs,
    bounds.toMs,
  );
  const time = (atMs: number): string => formatInstant(atMs, zone, bounds.toMs);
  const edge = at === 'live' ? 'now' : 'then';
  const end = span.toMs < bounds.toMs ? time(span.toMs) : edge;
  const led = within(leaders, span).some(({ value }) => value === name) ? '; leader' : '';
  const reading = `${time(span.fromMs)} to ${end}, ${formatDuration(span.toMs - span.fromMs)}: ${spanWords(span.value, product)}${led}`;
  return (
    <div className="flex flex-col gap-2 px-5 py-3">
      <div
        ref={ref}
        style={{ height: ROW_PX }}
        onPointerMove={(event) => {
          const { left, width } = event.currentTarget.getBoundingClientRect();
          const atMs = toMs(event.clientX - left, bounds, width);
          const found = indexAt(spans, Math.min(Math.max(atMs, bounds.fromMs), bounds.toMs - 1));
          if (found >= 0) setChosen(found);
        }}
        onPointerLeave={() => setChosen(null)}
        className="relative cursor-crosshair rounded-sm bg-sunken outline-offset-2 outline-accent has-focus-visible:outline-2"
      >
        {/* Exposes the intervals to keyboard and screen reader users. */}
        <input
          type="range"
          aria-label="Status over time"
          max={last}
          value={index}
          aria-valuetext={reading}
          onChange={({ target }) => setChosen(Number(target.value))}
          onBlur={() => setChosen(null)}
          className="sr-only"
        />
        <TrackTextures />
        <MemberLane
          {...line}
          lane={lane}
          endMs={bounds.toMs}
          lxdMs={knownUntilMs}
          oursMs={knownUntilMs}
          happenings={NOTHING}
          shown={WITNESSES}
          rowPx={ROW_PX}
        />
        <Leadership {...line} leaders={leaders} rows={[{ name }]} rowPx={ROW_PX} topPx={0} />
        {chosen !== null && (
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
