import { Moment } from '../../components/Moment.tsx';
import type { Bounds } from '../../lib/stretches.ts';
import type { Memory } from './bounds.ts';
import type { Recorded } from './useRecord.ts';

type RecordNoteProps = { record: Recorded; memory: Memory; bounds: Bounds };

/** Shows when the history starts and warns if the displayed data is incomplete. */
export function RecordNote({ record, memory, bounds }: RecordNoteProps) {
  const { cutAtMs, unreadable, pending, failure } = record;
  const { firstMs, nowMs } = memory;
  return (
    <div className="text-sm text-faint">
      <p>
        Recorded since <Moment atMs={firstMs} nowMs={nowMs} />; no earlier data.{' '}
        <span role="status">{pending && failure === null && 'Loading history…'}</span>
      </p>
      {failure !== null && (
        <p role="alert" className="text-ink">
          Could not load history, so the timeline may be incomplete: {failure.message}
        </p>
      )}
      {unreadable > 0 && (
        <p className="text-ink">
          This version of Rollcall cannot read {unreadable} {unreadable === 1 ? 'record' : 'records'} in this
          time range, so the timeline is incomplete.
        </p>
      )}
      {cutAtMs !== null && cutAtMs > bounds.fromMs && (
        <p className="text-soft">
          Too many events to show. Some events before <Moment atMs={cutAtMs} nowMs={nowMs} /> are hidden. Zoom
          in to see them.
        </p>
      )}
    </div>
  );
}
