import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { type Bounds, type ValueInterval, toPx, within } from '#web/lib/time/intervals.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { StatusShape, TONES } from '../StatusShape.tsx';
import type { Bands } from './bands.ts';

/** Intervals narrower than this get no label, because the label would hide the whole interval. */
const MIN_WIDTH_PX = 140;

type ChipsProps<T> = {
  intervals: readonly ValueInterval<T>[];
  bounds: Bounds;
  widthPx: number;
  bands: Bands;
  /** Returns null for intervals that get no label. */
  labelOf(interval: ValueInterval<T>): { shape: StatusShapeKind; label: string } | null;
};

/** Covers each interval that is wide enough with a solid, labeled bar. */
export function Chips<T>({ intervals, bounds, widthPx, bands, labelOf }: ChipsProps<T>) {
  return within(intervals, bounds).map((interval) => {
    const { fromMs, toMs } = interval;
    const x = Math.max(0, toPx(fromMs, bounds, widthPx));
    const roomPx = Math.min(widthPx, toPx(toMs, bounds, widthPx)) - x;
    const chip = roomPx < MIN_WIDTH_PX ? null : labelOf(interval);
    if (chip === null) return null;
    const isLight = chip.shape === 'evacuated' || chip.shape === 'attention';
    const { top, height } = bands.offline;
    return (
      <span
        key={fromMs}
        style={{ left: x, top, height, width: roomPx }}
        className={`${TONES[chip.shape]} absolute flex items-center gap-1 bg-(--bar) strong:bg-(--tone) px-1.5 text-xs font-medium ${isLight ? 'text-[#000] strong:text-surface forced-colors:text-surface' : 'text-surface'} forced-color-adjust-none [&>svg]:text-current`}
      >
        <StatusShape shape={chip.shape} className="size-2.5" />
        <UntrustedText text={chip.label} className="one-line" />
      </span>
    );
  });
}
