import { type CSSProperties, type PointerEvent, type ReactNode, useRef, useState } from 'react';
import { Crosshair } from '#web/core/components/lanes/Overlays.tsx';
import { shortTickLabel } from '#web/core/components/lanes/tick-label.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatClockOn } from '#web/lib/time/instant.ts';
import { type Bounds, toMs, toPx } from '#web/lib/time/intervals.ts';
import { timeTicks } from '#web/lib/time/time-ticks.ts';
import { Input } from '#web/ui/Field.tsx';
import { useSize } from '#web/ui/useSize.ts';
import { type AxisView, percentAt } from './AxisRow.tsx';

const TICK_PX = 64;
/** More labels would not fit on paper. */
const MAX_TICKS = 9;
const KEY_STEPS = 60;
/** The drawings are stretched from this width until the real one has been measured. */
const INITIAL_PX = 800;

type SharedAxisProps = {
  bounds: Bounds;
  /** The time of the incident, which is shaded. */
  span: Bounds;
  /** The incident ended unseen after this time, so the rest of its span is hatched. */
  knownUntilMs: number;
  /** The arrow keys stop at these times too, so that they skip no short outage or change. */
  marksMs: readonly number[];
  sizes: CSSProperties & Record<'--names' | '--notes' | '--lane' | '--plot', string>;
  readingsAt(atMs: number): string[];
  children(view: AxisView): ReactNode;
};

/** Gives its rows one time axis, and one cursor that follows the pointer and the arrow keys. */
export function SharedAxis({
  bounds,
  span,
  knownUntilMs,
  marksMs,
  sizes,
  readingsAt,
  children,
}: SharedAxisProps) {
  const zone = useZone();
  const { ref, size } = useSize();
  const layer = useRef<HTMLDivElement>(null);
  const [pointedMs, setPointed] = useState<number | null>(null);
  const isOnAxis = (atMs: number): boolean => atMs >= bounds.fromMs && atMs < bounds.toMs;
  const cursorMs = pointedMs !== null && isOnAxis(pointedMs) ? pointedMs : null;
  const widthPx = size?.widthPx || INITIAL_PX;
  const { ticks, stepMs } = timeTicks(bounds, Math.min(MAX_TICKS, Math.ceil(widthPx / TICK_PX)), zone);
  const stepsMs = Array.from({ length: KEY_STEPS }, (_, step) => toMs(step, bounds, KEY_STEPS));
  const stopsMs = [...new Set([...stepsMs, ...marksMs, span.fromMs, bounds.toMs - 1])]
    .filter(isOnAxis)
    .toSorted((a, b) => a - b);
  const sliderMs = cursorMs ?? span.fromMs;
  const time = formatClockOn(sliderMs, zone, span.fromMs);
  const follow = ({ clientX }: PointerEvent): void => {
    const box = layer.current?.getBoundingClientRect();
    if (box) setPointed(toMs(clientX - box.left, bounds, box.width));
  };
  return (
    <div
      style={sizes}
      onPointerDown={follow}
      onPointerMove={follow}
      onPointerLeave={() => setPointed(null)}
      className="axis-rows pt-7"
    >
      <div ref={ref} aria-hidden="true" className="axis-layer -z-1 text-sm leading-7 text-faint">
        <span
          style={{
            left: percentAt(span.fromMs, bounds),
            right: `calc(100% - ${percentAt(knownUntilMs, bounds)})`,
          }}
          className="absolute inset-y-0 min-w-px bg-offline-glow/8 forced-colors:border-x"
        />
        {knownUntilMs < span.toMs && (
          <span
            style={{
              left: percentAt(knownUntilMs, bounds),
              right: `calc(100% - ${percentAt(span.toMs, bounds)})`,
            }}
            className="hatched absolute inset-y-0"
          />
        )}
        {ticks.map((tick) => (
          <span
            key={tick.atMs}
            style={{ left: percentAt(tick.atMs, bounds) }}
            className="absolute -translate-x-1/2 whitespace-nowrap"
          >
            {shortTickLabel(tick, stepMs, zone)}
          </span>
        ))}
      </div>
      <div
        ref={layer}
        className="axis-layer z-1 rounded-sm outline-accent has-focus-visible:outline-2 print:hidden"
      >
        <span className="sr-only">
          <Input
            type="range"
            aria-label="Time in the lanes and charts"
            max={stopsMs.length - 1}
            value={stopsMs.findLastIndex((atMs) => atMs <= sliderMs)}
            aria-valuetext={[time, ...readingsAt(sliderMs)].join(', ')}
            onChange={({ target }) => setPointed(stopsMs[Number(target.value)] ?? null)}
            onFocus={() => setPointed(sliderMs)}
            onBlur={() => setPointed(null)}
          />
        </span>
        {cursorMs !== null && (
          <>
            <Crosshair px={toPx(cursorMs, bounds, widthPx)} />
            <span
              aria-hidden="true"
              style={{ left: percentAt(cursorMs, bounds), translate: `-${percentAt(cursorMs, bounds)}` }}
              className="absolute top-1 z-20 rounded-sm bg-accent px-1.5 text-sm leading-5 font-medium whitespace-nowrap text-surface"
            >
              {time}
            </span>
          </>
        )}
      </div>
      {children({ bounds, widthPx, cursorMs })}
    </div>
  );
}
