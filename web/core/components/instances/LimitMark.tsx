import type { ReactNode } from 'react';
import type { LimitedFigure } from '~domain/resources/at-limit.ts';
import { type InstanceRow, reachedLimitsOf } from './instance-rows.ts';

const NAMES: Readonly<Record<LimitedFigure, string>> = { cpu: 'CPU', memory: 'memory', processes: 'process' };

/** Names the limits beside the status, because the column of a figure can be hidden. */
export function LimitMark({ row }: { row: InstanceRow }) {
  const names = reachedLimitsOf(row).map((figure) => NAMES[figure]);
  if (names.length === 0) return null;
  return (
    <span className="text-sm font-semibold text-attention max-md:order-6 max-md:ml-auto">
      At {names.join(', ')} {names.length === 1 ? 'limit' : 'limits'}
    </span>
  );
}

type LimitedValueProps = { row: InstanceRow; figure: string; children: ReactNode };

/** Highlights the value of a figure that is at its limit. */
export function LimitedValue({ row, figure, children }: LimitedValueProps) {
  const isReached = reachedLimitsOf(row).some((each) => each === figure);
  return isReached ? <span className="font-semibold text-attention">{children}</span> : children;
}
