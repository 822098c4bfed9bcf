import type { ReactNode } from 'react';
import type { RenderedScale } from './slide.ts';
import { SLIDE_ATTRIBUTE } from './useSlide.ts';

type SlideLayerProps = {
  drawn: RenderedScale;
  moving: boolean;
  /** Offset of the plot area from the left edge of the row. */
  leftPx: number;
  className?: string;
  children: ReactNode;
};

/** A layer that `useSlide` transforms during a pan or zoom. Its content is clipped to the plot area. */
export function SlideLayer({ drawn, moving, leftPx, className = '', children }: SlideLayerProps) {
  return (
    <div
      style={{ left: leftPx }}
      className={`pointer-events-none absolute inset-y-0 right-0 overflow-x-clip ${className}`}
    >
      <div
        {...{ [SLIDE_ATTRIBUTE]: '' }}
        style={{ left: drawn.leftPx, width: drawn.widthPx }}
        className={`absolute inset-y-0 origin-left ${moving ? 'will-change-transform' : ''}`}
      >
        {children}
      </div>
    </div>
  );
}
