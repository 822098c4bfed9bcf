import type { Shape } from '~domain/witness.ts';
import { StatusShape, TONES } from '../StatusShape.tsx';
import { type Bounds, type Stretch, toPx, within } from '../../lib/stretches.ts';
import { Foreign } from '../../ui/Foreign.tsx';
import type { Bands } from './bands.ts';

/** On a narrower interval, the label would cover the whole outage. */
const LEAST_PX = 140;

type ChipsProps<T> = {
  stretches: readonly Stretch<T>[];
  bounds: Bounds;
  widthPx: number;
  bands: Bands;
  /** Returns null for intervals that get no label. */
  labelOf(stretch: Stretch<T>): { shape: Shape; word: string } | null;
};

/** Labels the intervals that are wide enough. */
export function Chips<T>({ stretches, bounds, widthPx, bands, labelOf }: ChipsProps<T>) {
  return within(stretches, bounds).map((stretch) => {
    const { fromMs, toMs } = stretch;
    const x = Math.max(0, toPx(fromMs, bounds, widthPx));
    const roomPx = Math.min(widthPx, toPx(toMs, bounds, widthPx)) - x;
    const label = roomPx < LEAST_PX ? null : labelOf(stretch);
    if (label === null) return null;
    const { top, height } = bands.offline;
    return (
      <span
        key={fromMs}
        style={{ left: x + 3, top, height, maxWidth: roomPx - 6 }}
        className={`${TONES[label.shape]} absolute flex items-center gap-1 rounded-sm bg-surface px-1 text-xs font-medium text-tone`}
      >
        <StatusShape shape={label.shape} className="size-2.5" />
        <Foreign text={label.word} className="one-line" />
      </span>
    );
  });
}
