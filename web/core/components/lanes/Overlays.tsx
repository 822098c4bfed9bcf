import { type Bounds, toPx } from '#web/lib/time/intervals.ts';
import type { Tick } from '#web/lib/time/time-ticks.ts';

type GridProps = { ticks: readonly Tick[]; firstMs: number; bounds: Bounds; widthPx: number };

/** The minimum width at which the time before the first record gets a label. */
const LABEL_WIDTH_PX = 160;

/** The grid lines behind the lanes, and the start of the recorded history. */
export function Grid({ ticks, firstMs, bounds, widthPx }: GridProps) {
  const edgePx = Math.min(toPx(firstMs, bounds, widthPx), widthPx);
  return (
    <div aria-hidden="true">
      {ticks.map(({ atMs, midnight }) => (
        <span
          key={atMs}
          style={{ left: toPx(atMs, bounds, widthPx) }}
          className={`absolute inset-y-0 border-l ${midnight ? 'border-edge' : 'border-line'}`}
        />
      ))}
      {edgePx > 0 && (
        <span
          style={{ width: edgePx }}
          className="absolute inset-y-0 left-0 flex items-end justify-end border-r border-dashed border-faint bg-sunken"
        >
          {edgePx >= LABEL_WIDTH_PX && (
            <span className="sticky bottom-0 px-2 py-1 text-sm whitespace-nowrap text-soft">
              before the first record
            </span>
          )}
        </span>
      )}
    </div>
  );
}

/** Marks the time under the cursor. */
export function Crosshair({ px }: { px: number }) {
  return (
    <span
      aria-hidden="true"
      style={{ left: px }}
      className="pointer-events-none absolute inset-y-0 z-20 border-l border-accent"
    />
  );
}

/** Marks the selected time, which the other pages also show. */
export function SelectedTimeMark({ px }: { px: number }) {
  return (
    <span aria-hidden="true" style={{ left: px - 1 }} className="absolute inset-y-0 w-0.5 bg-accent">
      <span className="sticky top-0 -ml-1 block size-2.5 rotate-45 bg-accent" />
    </span>
  );
}

/** Highlights the selected time range. */
export function BrushMark({ fromPx, toPx: endPx }: { fromPx: number; toPx: number }) {
  const [left, right] = [Math.min(fromPx, endPx), Math.max(fromPx, endPx)];
  return (
    <span
      aria-hidden="true"
      style={{ left, width: right - left }}
      className="absolute inset-y-0 border-x border-accent bg-accent/15"
    />
  );
}
