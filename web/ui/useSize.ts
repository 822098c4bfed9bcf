import { useCallback, useState } from 'react';

/** An element's inner size, without borders and scrollbars. */
export type Size = { widthPx: number; heightPx: number };

/** Tracks the size of the element that receives `ref`. The size is null until it is mounted. */
export function useSize(): { ref: (element: Element | null) => (() => void) | undefined; size: Size | null } {
  const [size, setSize] = useState<Size | null>(null);
  const ref = useCallback((element: Element | null) => {
    if (element === null) return undefined;
    const measure = (): void => {
      const { clientWidth: widthPx, clientHeight: heightPx } = element;
      setSize((previous) =>
        previous?.widthPx === widthPx && previous.heightPx === heightPx ? previous : { widthPx, heightPx },
      );
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return { ref, size };
}
