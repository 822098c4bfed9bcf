import { describe, expect, it } from 'vitest';
import { gestureModeOf, applyPinch, applyDrag, normalizeWheel, applyWheel } from './gesture.ts';

const line = { bounds: { fromMs: 1000_000, toMs: 2000_000 }, widthPx: 1000 };
const memory = { firstMs: 0, nowMs: 3000_000 };

describe('gestureModeOf', () => {
  const press = { pointerType: 'mouse', button: 0, shiftKey: false };

  it('selects with the primary button, and pans with Shift, middle button or move mode', () => {
    expect(gestureModeOf(press, 'mark')).toBe('mark');
    expect(gestureModeOf(press, 'move')).toBe('move');
    expect(gestureModeOf({ ...press, shiftKey: true }, 'mark')).toBe('move');
    expect(gestureModeOf({ ...press, button: 1 }, 'mark')).toBe('move');
    expect(gestureModeOf({ ...press, button: 2 }, 'mark')).toBeNull();
    expect(gestureModeOf({ ...press, pointerType: 'touch' }, 'mark')).toBe('wait');
  });
});

describe('the wheel', () => {
  const step = { deltaX: 0, deltaY: 100, deltaMode: 0, shiftKey: false };

  it('pans on horizontal scroll or with Shift, and normalizes delta units', () => {
    expect(normalizeWheel(step)).toEqual({ panPx: 0, zoomPx: 100 });
    expect(normalizeWheel({ ...step, shiftKey: true })).toEqual({ panPx: 100, zoomPx: 0 });
    expect(normalizeWheel({ ...step, deltaX: 120, deltaY: 5 })).toEqual({ panPx: 120, zoomPx: 0 });
    expect(normalizeWheel({ ...step, deltaY: 3, deltaMode: 1 })).toEqual({ panPx: 0, zoomPx: 48 });
  });

  it('zooms reversibly around the pointer', () => {
    const closer = applyWheel({ panPx: 0, zoomPx: -100 }, 250, line, memory);
    expect(closer.toMs - closer.fromMs).toBeCloseTo(1000_000 / 1.33, -1);
    expect((1250_000 - closer.fromMs) / (closer.toMs - closer.fromMs)).toBeCloseTo(0.25);
    const back = applyWheel({ panPx: 0, zoomPx: 100 }, 250, { ...line, bounds: closer }, memory);
    expect(back.fromMs).toBeCloseTo(1000_000, -1);
    expect(applyWheel({ panPx: 100, zoomPx: 0 }, 250, line, memory)).toEqual({
      fromMs: 1100_000,
      toMs: 2100_000,
    });
  });
});

describe('drag and pinch gestures', () => {
  it('keep the same time under each finger', () => {
    expect(applyDrag(500, 400, line, memory)).toEqual({ fromMs: 1100_000, toMs: 2100_000 });
    expect(applyPinch([400, 600], [300, 700], line, memory)).toEqual({ fromMs: 1250_000, toMs: 1750_000 });
    expect(applyPinch([400, 600], [500, 700], line, memory)).toEqual({ fromMs: 900_000, toMs: 1900_000 });
  });
});
