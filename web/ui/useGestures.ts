import { type PointerEvent, type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import {
  DRAG_PX,
  type TouchPair,
  type DragMode,
  LONG_PRESS_MS,
  type GestureMode,
  gestureModeOf,
  applyPinch,
  applyDrag,
  normalizeWheel,
  applyWheel,
} from '../lib/time/gesture.ts';
import type { Bounds } from '../lib/time/intervals.ts';
import type { HistoryExtent } from '../lib/time/pan-zoom.ts';

/** A selection in progress, in pixels from the left edge of the plot area. */
export type Brush = { startPx: number; endPx: number };

/** Debounce delay between the last wheel event and committing the new range. */
const WHEEL_DEBOUNCE_MS = 180;

type GestureOptions = {
  visible(): Bounds;
  widthPx: number;
  /** Offset of the plot area from the left edge of the element. */
  leftPx: number;
  extent: HistoryExtent;
  dragMode: DragMode;
  /** If false, the wheel scrolls the page. */
  usesWheel: boolean;
  /** Called with the new bounds during a pan or zoom, before the URL is updated. */
  onMove(bounds: Bounds): void;
  /** Called when the pan or zoom ends. */
  onMoveEnd(): void;
  onSelect(brush: Brush): void;
  onClick(px: number): void;
};

type ActiveGesture = {
  mode: GestureMode;
  /** Current position of each pointer, by pointer ID. */
  pointers: Map<number, number>;
  startPx: number;
  /** The visible range when the gesture started. */
  bounds: Bounds;
  /** Finger positions at the start of a pinch, or null if the gesture is not a pinch. */
  pinchStart: TouchPair | null;
  moved: boolean;
  longPress: ReturnType<typeof setTimeout> | undefined;
};

/**
 * Handles pan, zoom and selection gestures. The mouse wheel zooms, or pans when scrolled horizontally or with
 * Shift. On a touch screen, one finger pans, two fingers zoom and a long press starts a selection.
 */
export function useGestures(element: RefObject<HTMLElement | null>, options: GestureOptions) {
  const { visible, widthPx, leftPx, extent, dragMode, usesWheel } = options;
  const [brush, setBrush] = useState<Brush | null>(null);
  const gestureRef = useRef<ActiveGesture | null>(null);

  const pxOf = (event: { clientX: number }): number =>
    event.clientX - (element.current?.getBoundingClientRect().left ?? 0) - leftPx;

  const end = (): void => {
    clearTimeout(gestureRef.current?.longPress);
    gestureRef.current = null;
    setBrush(null);
  };

  const handleWheel = useEffectEvent((event: WheelEvent): boolean => {
    const px = pxOf(event);
    const delta = normalizeWheel(event);
    // Keep the browser's default behavior over the labels, and for page zoom with Ctrl or Meta.
    if (px < 0 || event.ctrlKey || event.metaKey) return false;
    options.onMove(applyWheel(delta, px, { bounds: visible(), widthPx }, extent));
    return true;
  });
  const settle = useEffectEvent(() => options.onMoveEnd());
  useEffect(() => {
    const line = element.current;
    if (line === null || !usesWheel) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const onWheel = (event: WheelEvent): void => {
      if (!handleWheel(event)) return;
      event.preventDefault();
      clearTimeout(timer);
      timer = setTimeout(settle, WHEEL_DEBOUNCE_MS);
    };
    // React's wheel listeners are passive, so they cannot prevent scrolling.
    line.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      clearTimeout(timer);
      line.removeEventListener('wheel', onWheel);
    };
  }, [element, usesWheel]);

  const startSelection = (from: ActiveGesture): void => {
    from.mode = 'mark';
    from.moved = true;
    setBrush({ startPx: from.startPx, endPx: from.startPx });
  };

  const handlers = {
    onPointerDown(event: PointerEvent): void {
      const px = pxOf(event);
      const gesture = gestureRef.current;
      if (gesture !== null && event.pointerType === 'touch' && gesture.pointers.size === 1) {
        clearTimeout(gesture.longPress);
        const [first = px] = gesture.pointers.values();
        gesture.pointers.set(event.pointerId, px);
        Object.assign(gesture, { mode: 'move', moved: true, bounds: visible(), pinchStart: [first, px] });
        setBrush(null);
        return;
      }
      const mode = gestureModeOf(event, dragMode);
      if (gesture !== null || mode === null || px < 0) return;
      if (event.button === 1) event.preventDefault();
      const next: ActiveGesture = {
        mode,
        pointers: new Map([[event.pointerId, px]]),
        startPx: px,
        bounds: visible(),
        pinchStart: null,
        moved: false,
        longPress: undefined,
      };
      if (mode === 'wait') {
        next.longPress = setTimeout(() => startSelection(next), LONG_PRESS_MS);
      }
      gestureRef.current = next;
    },
    onPointerMove(event: PointerEvent): void {
      const gesture = gestureRef.current;
      if (gesture === null || !gesture.pointers.has(event.pointerId)) return;
      const px = pxOf(event);
      gesture.pointers.set(event.pointerId, px);
      const line = { bounds: gesture.bounds, widthPx };
      const [one, two] = gesture.pointers.values();
      if (gesture.pinchStart !== null) {
        if (one === undefined || two === undefined) return;
        options.onMove(applyPinch(gesture.pinchStart, [one, two], line, extent));
        return;
      }
      if (!gesture.moved && Math.abs(px - gesture.startPx) < DRAG_PX) return;
      if (!gesture.moved) {
        clearTimeout(gesture.longPress);
        gesture.moved = true;
        if (gesture.mode === 'wait') gesture.mode = 'move';
        // Capture the pointer so that the drag continues outside the element.
        event.currentTarget.setPointerCapture(event.pointerId);
      }
      if (gesture.mode === 'mark') setBrush({ startPx: gesture.startPx, endPx: px });
      else {
        options.onMove(applyDrag(gesture.startPx, px, line, extent));
      }
    },
    onPointerUp(event: PointerEvent): void {
      const gesture = gestureRef.current;
      if (gesture === null || !gesture.pointers.has(event.pointerId)) return;
      const px = pxOf(event);
      end();
      if (!gesture.moved) {
        if (event.button === 0) options.onClick(px);
      } else if (gesture.mode === 'move') options.onMoveEnd();
      else if (Math.abs(px - gesture.startPx) >= DRAG_PX) {
        options.onSelect({ startPx: gesture.startPx, endPx: px });
      }
    },
    /** Fires when the browser takes over the touch to scroll the page. */
    onPointerCancel(): void {
      const gesture = gestureRef.current;
      end();
      if (gesture?.moved === true && gesture.mode === 'move') options.onMoveEnd();
    },
    /** A long press starts a selection, so it must not open the context menu. */
    onContextMenu(event: { preventDefault(): void }): void {
      if (gestureRef.current !== null) event.preventDefault();
    },
  };
  return { brush, cancel: end, handlers };
}
