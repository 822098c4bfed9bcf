import { type RefObject, useEffect, useState } from 'react';

/** Tracks an element's inner width in whole rem, for fitting text. It is `initialRem` until it is measured. */
export function useWidthRem(ref: RefObject<Element | null>, initialRem: number): number {
  const [widthRem, setWidthRem] = useState(initialRem);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const remPx = parseFloat(getComputedStyle(document.documentElement).fontSize);
      if (entry !== undefined) setWidthRem(Math.floor(entry.contentRect.width / remPx));
    });
    if (ref.current !== null) observer.observe(ref.current);
    return () => observer.disconnect();
  }, [ref]);
  return widthRem;
}
