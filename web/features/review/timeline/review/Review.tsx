import { useQuery } from '@tanstack/react-query';
import { notesQuery } from '../../../../core/api/notes.ts';
import { useZone } from '../../../../core/url/display.tsx';
import { formatFull } from '../../../../lib/time/instant.ts';
import type { Bounds } from '../../../../lib/time/intervals.ts';
import { notesRangeOf, notesWithin } from '../../../notes/notes-range.ts';
import { NotesPanel } from '../notes/NotesPanel.tsx';
import { CopyMenuItem } from '../toolbar/CopyMenuItem.tsx';
import { AvailabilityPanel } from './AvailabilityPanel.tsx';
import { type ReviewHistory, PrintReport } from './PrintReport.tsx';
import { summaryMarkdown } from './summary-markdown.ts';
import { SummaryPanel } from './SummaryPanel.tsx';
import { useSummary } from './useSummary.ts';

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
  return { range, notes, ...useSummary(cluster, history, notes, range, nowMs) };
}

/** The entry of the Export menu that copies the summary. */
export function CopySummary(props: ReviewProps) {
  const zone = useZone();
  const { range, lines } = useReviewData(props);
  const heading = `${props.name}, ${formatFull(range.fromMs, zone)} to ${formatFull(range.toMs, zone)}`;
  return <CopyMenuItem label="Copy summary as Markdown" text={summaryMarkdown(heading, lines, props.link)} />;
}

/**
 * Shows the summary, notes and availability for the selection, or for the visible range if there is no
 * selection.
 */
export function Review(props: ReviewProps) {
  const { cluster, name, product, history, bounds, selection, selectedMs, link, nowMs } = props;
  const { range, notes, lines, completeFromMs } = useReviewData(props);
  return (
    <>
      <div className="review-beside">
        <SummaryPanel
          cluster={cluster}
          lines={lines}
          range={range}
          isSelection={selection !== null}
          completeFromMs={completeFromMs}
          nowMs={nowMs}
        />
        <NotesPanel
          cluster={cluster}
          bounds={bounds}
          selection={selection}
          selectedMs={selectedMs}
          nowMs={nowMs}
        />
      </div>
      <AvailabilityPanel
        cluster={cluster}
        statusHistory={history.statusHistory}
        range={range}
        product={product}
        nowMs={nowMs}
      />
      <PrintReport
        name={name}
        product={product}
        history={history}
        notes={notesWithin(notes, range)}
        lines={lines}
        range={range}
        link={link}
        nowMs={nowMs}
      />
    </>
  );
}
