import { useQuery } from '@tanstack/react-query';
import { unreachablePeriods } from '~domain/summary/unreachable.ts';
import { notesQuery } from '#web/core/api/notes.ts';
import { useZone } from '#web/core/url/display.tsx';
import { notesRangeOf } from '#web/features/notes/notes-range.ts';
import { RepeatedSubjectsPanel } from '#web/features/review/fleet/RepeatedSubjectsPanel.tsx';
import { formatFull } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { NotesPanel } from '../notes/NotesPanel.tsx';
import { CopyMenuItem } from '../toolbar/CopyMenuItem.tsx';
import { AvailabilityPanel } from './AvailabilityPanel.tsx';
import { PrintMenuItem, PrintReport } from './PrintReport.tsx';
import { summaryMarkdown } from './summary-markdown.ts';
import { SummaryPanel } from './SummaryPanel.tsx';
import { type ReviewHistory, useSummary } from './useSummary.ts';

type ReviewProps = {
  cluster: string;
  name: string;
  product: string;
  history: ReviewHistory;
  bounds: Bounds;
  selection: Bounds | null;
  selectedMs: number | null;
  /** Permalink to this view, with an absolute time range. */
  link: string;
  nowMs: number;
};

function useReviewData({ cluster, history, bounds, selection, nowMs }: ReviewProps) {
  const range = selection ?? bounds;
  const { data: notes = [] } = useQuery(notesQuery(cluster, notesRangeOf(bounds), false));
  return { range, ...useSummary(cluster, history, notes, range, nowMs) };
}

/** The entries of the Export menu that need the history. */
export function ReviewMenuItems(props: ReviewProps) {
  const zone = useZone();
  const { range, lines } = useReviewData(props);
  const heading = `${props.name}, ${formatFull(range.fromMs, zone)} to ${formatFull(range.toMs, zone)}`;
  return (
    <>
      <PrintMenuItem cluster={props.cluster} range={range} />
      <CopyMenuItem label="Copy summary as Markdown" text={summaryMarkdown(heading, lines, props.link)} />
    </>
  );
}

/**
 * Shows the repeated subjects, summary, notes and availability for the selection, or for the visible range if there is no
 * selection.
 */
export function Review(props: ReviewProps) {
  const { cluster, product, history, selection, nowMs } = props;
  const { range, lines, completeFromMs } = useReviewData(props);
  return (
    <>
      <RepeatedSubjectsPanel
        scope={{ cluster, bounds: range, isRolling: range.toMs >= nowMs && selection === null }}
      />
      <div className="review-beside">
        <SummaryPanel
          cluster={cluster}
          lines={lines}
          unreachable={unreachablePeriods(history.statusHistory)}
          range={range}
          isSelection={selection !== null}
          completeFromMs={completeFromMs}
          nowMs={nowMs}
        />
        <NotesPanel {...props} />
      </div>
      <AvailabilityPanel
        cluster={cluster}
        statusHistory={history.statusHistory}
        range={range}
        product={product}
        nowMs={nowMs}
      />
      <PrintReport cluster={cluster} statusHistory={history.statusHistory} range={range} />
    </>
  );
}
