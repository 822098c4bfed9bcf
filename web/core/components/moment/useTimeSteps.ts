import { useRef } from 'react';
import { useReadClock } from '#web/core/api/live-context.tsx';
import { AT } from '#web/core/url/at.tsx';
import { latestParams, useParam } from '#web/core/url/param.ts';

/** Returns the time to which a step leads from `fromMs`, or undefined if there is none. */
export type TimeStep = (fromMs: number) => number | Promise<number | undefined>;

/** A step replaces the browser history entry, so that Back does not revisit every one. */
const OPTIONS = { replace: true, preventScrollReset: true };

/** Returns a function that takes a step. Each starts where the previous one ends, even if that is still loading. */
export function useTimeSteps(): (step: TimeStep) => void {
  const [, setAt] = useParam(AT, OPTIONS);
  const readClock = useReadClock();
  const queue = useRef(Promise.resolve());
  return (step) => {
    const { pathname } = location;
    const take = async (): Promise<void> => {
      const from = AT.read(latestParams());
      if (from === 'live') return;
      const toMs = await step(from);
      const hasLeft = location.pathname !== pathname || AT.read(latestParams()) !== from;
      if (toMs !== undefined && !hasLeft) setAt(toMs < readClock() ? toMs : 'live');
    };
    queue.current = queue.current.then(take).catch(console.warn);
  };
}
