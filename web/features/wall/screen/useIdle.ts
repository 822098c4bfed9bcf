import { useEffect, useState } from 'react';

const IDLE_TIMEOUT_MS = 3000;

/** Whether the pointer has been inactive for `IDLE_TIMEOUT_MS`. Initially true. */
export function useIdle(): boolean {
  const [idle, setIdle] = useState(true);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const onActivity = (): void => {
      clearTimeout(timer);
      setIdle(false);
      timer = setTimeout(() => setIdle(true), IDLE_TIMEOUT_MS);
    };
    const controller = new AbortController();
    for (const eventType of ['pointermove', 'pointerdown'])
      window.addEventListener(eventType, onActivity, { signal: controller.signal });
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, []);
  return idle;
}
