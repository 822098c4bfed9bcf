import { formatDuration } from '~domain/text/duration.ts';
import type { Since } from '~wire/snapshot.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatEnd, formatInstant } from '#web/lib/time/instant.ts';
import { formatRelative } from '#web/lib/time/relative.ts';

type TimestampProps = {
  atMs: number;
  /** The start of the range that this time ends. */
  fromMs?: number;
  nowMs: number;
};

/** An absolute time with its time zone. The tooltip shows the relative time. */
export function Timestamp({ atMs, fromMs, nowMs }: TimestampProps) {
  const zone = useZone();
  return (
    <time dateTime={new Date(atMs).toISOString()} title={formatRelative(atMs, nowMs)}>
      {formatEnd(fromMs ?? nowMs, atMs, zone, nowMs)}
    </time>
  );
}

export type Start = { sinceMs: number | null; witnessed?: boolean };

/** Shows when a problem or status began. Renders nothing if the start time is unknown. */
export function SinceWhen({ of: { sinceMs, witnessed }, nowMs }: { of: Start; nowMs: number }) {
  if (sinceMs === null || sinceMs > nowMs) return null;
  return (
    <>
      {witnessed === false ? 'since before ' : 'since '}
      <Timestamp atMs={sinceMs} nowMs={nowMs} />
    </>
  );
}

/** The duration of a state. If the state predates the proxy's start, the duration is a lower bound. */
export function ElapsedTime({ since, nowMs }: { since: Since; nowMs: number }) {
  const zone = useZone();
  const duration = formatDuration(nowMs - since.atMs);
  const exact = formatInstant(since.atMs, zone, nowMs);
  return (
    <time
      dateTime={new Date(since.atMs).toISOString()}
      title={since.witnessed ? `since ${exact}` : `since before ${exact}, when recording started`}
    >
      {!since.witnessed && <span className="sr-only">at least </span>}
      {duration}
      {!since.witnessed && <span aria-hidden="true">+</span>}
    </time>
  );
}
