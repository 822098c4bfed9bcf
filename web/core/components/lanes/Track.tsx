import { createContext, use } from 'react';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { PixelSegment } from '#web/lib/time/intervals.ts';
import { TONES } from '../StatusShape.tsx';
import type { Band, Bands } from './bands.ts';

/** Paint order. The worst status is drawn on top where segments overlap. */
const ORDER: readonly StatusShapeKind[] = ['online', 'evacuated', 'unknown', 'attention', 'offline'];

const pathOf = (pieces: readonly PixelSegment[], { top, height }: Band): string =>
  pieces.map(({ x, end }) => `M${x} ${top}h${end - x}v${height}h${x - end}z`).join('');

/** Segments under the null key are not drawn. */
type TrackProps = { pieces: ReadonlyMap<StatusShapeKind | null, readonly PixelSegment[]>; bands: Bands };

/**
 * The prefix for SVG pattern IDs. The print view needs its own patterns, because those in the hidden page
 * cannot be referenced.
 */
export const PatternScope = createContext<'timeline' | 'paper'>('timeline');

/** Draws a horizontal status bar, using one SVG path per status. Must be rendered inside an `<svg>`. */
export function Track({ pieces, bands }: TrackProps) {
  const scope = use(PatternScope);
  return ORDER.map((shape) => {
    const own = pieces.get(shape);
    if (own === undefined) return null;
    return (
      <path
        key={shape}
        d={pathOf(own, bands[shape])}
        fill={`url(#${scope}-unknown)`}
        className={`${TONES[shape]} ${shape === 'unknown' ? '' : 'fill-(--bar)'}`}
      />
    );
  });
}

/** Defines the hatched fill pattern. */
export function TrackTextures() {
  const scope = use(PatternScope);
  return (
    <svg aria-hidden="true" width="0" height="0" className="absolute">
      <defs>
        <pattern
          id={`${scope}-unknown`}
          patternUnits="userSpaceOnUse"
          width="6"
          height="6"
          patternTransform="rotate(45)"
        >
          <rect width="6" height="6" className="fill-sunken" />
          <rect width="2" height="6" className="fill-unknown-mark opacity-50" />
        </pattern>
      </defs>
    </svg>
  );
}
