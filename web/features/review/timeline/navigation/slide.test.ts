import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toPx } from '#web/lib/time/intervals.ts';
import { type RenderedScale, withoutOverscan, withOverscan, needsRerender, slideOf } from './slide.ts';

const line = { bounds: { fromMs: 1000, toMs: 2000 }, widthPx: 500 };

/** Returns the on-screen position of a timestamp after the slide transform. */
const seenAt = (atMs: number, drawn: RenderedScale, visible: typeof line): number => {
  const { movePx, scale } = slideOf(drawn, visible);
  return drawn.leftPx + movePx + scale * toPx(atMs, drawn.bounds, drawn.widthPx);
};

describe('the rendered timeline', () => {
  it('has no transform while the bounds are unchanged', () => {
    expect(slideOf(withoutOverscan(line), line)).toEqual({ movePx: 0, scale: 1 });
    expect(slideOf(withOverscan(line), line)).toEqual({ movePx: 0, scale: 1 });
  });

  it('positions each time correctly after any pan or zoom', async () => {
    const moments = fc.integer({ min: 0, max: 3000 });
    await fc.assert(
      fc.property(moments, moments, fc.integer({ min: 10, max: 4000 }), (atMs, fromMs, lengthMs) => {
        const visible = { bounds: { fromMs, toMs: fromMs + lengthMs }, widthPx: 500 };
        expect(seenAt(atMs, withOverscan(line), visible)).toBeCloseTo(toPx(atMs, visible.bounds, 500));
      }),
    );
  });

  it('is re-rendered when panned past the overscan or scaled too far', () => {
    const at = (fromMs: number, toMs: number) =>
      needsRerender(withOverscan(line), { bounds: { fromMs, toMs }, widthPx: 500 });
    expect([at(1000, 2000), at(500, 1500), at(1500, 2500), at(1100, 1900)]).toEqual([
      false,
      false,
      false,
      false,
    ]);
    expect([at(499, 1499), at(1501, 2501), at(1000, 1500), at(800, 2200)]).toEqual([true, true, true, true]);
    expect(needsRerender(withoutOverscan(line), { bounds: { fromMs: 1001, toMs: 2001 }, widthPx: 500 })).toBe(
      true,
    );
  });
});
