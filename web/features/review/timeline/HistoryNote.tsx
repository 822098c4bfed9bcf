import { ShortLivedNote } from '#web/core/components/moment/ShortLivedNote.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { rangeParams } from '#web/lib/url.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import type { HistoryExtent } from './bounds.ts';
import type { LoadedHistory } from './useTimelineHistory.ts';

type HistoryNoteProps = {
  cluster: string;
  history: LoadedHistory;
  /** How many of the instances that were down have no lane. */
  omittedInstances: number;
  extent: HistoryExtent;
  bounds: Bounds;
  shortLivedFromMs: number | undefined;
};

/** Shows when the history starts and warns if the displayed data is incomplete. */
export function HistoryNote({
  cluster,
  history,
  omittedInstances,
  extent,
  bounds,
  shortLivedFromMs,
}: HistoryNoteProps) {
  const { entriesCutAtMs, sources, unreadable, pending, failure } = history;
  const cutAtMs = Math.max(history.cutAtMs ?? 0, entriesCutAtMs ?? 0);
  const routinePath = usePaths().activity(cluster, { ...rangeParams(bounds), kind: 'routine' });
  const { firstMs, nowMs } = extent;
  return (
    <div className="text-sm text-faint">
      <p>
        Recorded since <Timestamp atMs={firstMs} nowMs={nowMs} />; no earlier data.{' '}
        <span role="status">{pending && failure === null && 'Loading history…'}</span>
      </p>
      <ShortLivedNote
        shortLivedFromMs={shortLivedFromMs}
        atMs={bounds.fromMs}
        nowMs={nowMs}
        className="text-soft"
      />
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
      {sources.entries.some(({ action }) => action === 'routine') && (
        <p className="text-soft">
          Routine work, such as short-lived instances and scheduled snapshots, is listed in{' '}
          <TextLink to={routinePath} look="inline">
            Activity
          </TextLink>
          .
        </p>
      )}
      {omittedInstances > 0 && (
        <p className="text-soft">
          No lane for {formatCount(omittedInstances)} of the instances that were down. An incident lists all
          of its own.
        </p>
      )}
      {cutAtMs > bounds.fromMs && (
        <p className="text-soft">
          Too many events to show. Some events before <Timestamp atMs={cutAtMs} nowMs={nowMs} /> are hidden.
          Zoom in to see them.
        </p>
      )}
    </div>
  );
}
