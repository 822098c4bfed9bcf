import type { ReactNode } from 'react';
import { isReadingFresh } from '~domain/freshness.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { SlowPollState } from '~wire/snapshot.ts';

type DatedValueProps = {
  /** When the value was polled. */
  atMs: number | null;
  poll: Pick<SlowPollState, 'everyMs'>;
  nowMs: number;
  children: ReactNode;
};

/** A polled value. Once it is stale, it is dimmed and its tooltip shows its age. */
export function DatedValue({ atMs, poll, nowMs, children }: DatedValueProps) {
  if (atMs === null || isReadingFresh(atMs, poll, nowMs)) return <span>{children}</span>;
  const age = `updated ${formatDuration(Math.max(0, nowMs - atMs))} ago`;
  return (
    <span title={age} className="reading-old">
      {children}
      <span className="sr-only">, {age}</span>
    </span>
  );
}
