import { useEffect, useState } from 'react';

const AFTER_MS = 3000;

/** Whether the pointer has been inactive for `IDLE_TIMEOUT_MS`. Initially true. */
export function useIdle(): boolean {
  const [idle, setIdle] = useState(true);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const used = (): void => {
      clearTimeout(timer);
      setIdle(false);
      timer = setTimeout(() => setIdle(true), AFTER_MS);
    };
    const end = new AbortController();
    for (const sign of ['pointermove', 'pointerdown'])
      window.addEventListener(sign, used, { signal: end.signal });
    return () => {
      clearTimeout(timer);
      end.abort();
    };
  }, []);
  return idle;
}
