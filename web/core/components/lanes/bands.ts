/** The vertical layout of a member's timeline row, in pixels. */

import type { StatusShapeKind } from '~domain/members/member-status.ts';

export type Band = { top: number; height: number };
export type Bands = Readonly<Record<StatusShapeKind, Band>>;

/** The band height depends on the status, so that color is never the only cue. Online is the thinnest. */
export function statusBands(rowPx: number): Bands {
  const maxHeight = Math.round(rowPx * 0.5);
  const middle = rowPx * 0.42;
  const band = (share: number): Band => {
    const height = Math.round(maxHeight * share);
    return { top: Math.round(middle - height / 2), height };
  };
  return {
    online: { top: Math.round(middle - 1.5), height: 3 },
    evacuated: band(0.72),
    unknown: band(0.72),
    attention: band(0.55),
    offline: band(1),
  };
}

/** Problems get a minimum width, so that short ones stay visible. */
export const minWidthPx = (shape: StatusShapeKind | null): number =>
  shape === 'online' || shape === null ? 0 : 2;

/** Events closer together than this are drawn as one tick mark. */
export const MIN_TICK_GAP_PX = 4;
