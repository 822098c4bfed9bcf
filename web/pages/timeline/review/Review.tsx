import { useQuery } from '@tanstack/react-query';
import type { RecordedChange } from '~wire/change.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { StatusHistory } from '~wire/series.ts';
import { notesQuery } from '../../../api/notes.ts';
import type { Bounds } from '../../../lib/intervals.ts';
import { reviewPaths } from '../../../url/review-paths.ts';
import { NotesPanel } from '../notes/NotesPanel.tsx';
import { notesRangeOf, notesWithin } from '../notes/notes-range.ts';
import { AvailabilityPanel } from './AvailabilityPanel.tsx';
import { ExportTools } from './ExportTools.tsx';
import { PrintReport } from './PrintReport.tsx';
import { SummaryPanel } from './SummaryPanel.tsx';
import { useSummary } from './useSummary.ts';
import { withBasePath } from '../../../url/base-path.ts';

/** The history of the visible range. Changes and events before `completeFromMs` may be missing. */
export type ReviewHistory = {
  trails: StatusHistory;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  completeFromMs: number;
};

type ReviewProps = {
  cluster: string;
  name: string;
  product: string;
  history: ReviewHistory;
  bounds: Bounds;
  selection: Bounds | null;
  selectedMs: number | null;
  nowMs: number;
};

/**
 * Shows the summary, notes and availability for the selection, or for the visible range if there is no
 * selection.
 */
export function Review(props: ReviewProps) {
  const { cluster, name, product, history, bounds, selection, selectedMs, nowMs } = props;
  const range = selection ?? bounds;
  const { data: notes = [] } = useQuery(notesQuery(cluster, notesRangeOf(bounds), false));
  const { lines, completeFromMs } = useSummary(cluster, history, notes, range, nowMs);
  const link =
    location.origin + withBasePath(reviewPaths.timelineOf(cluster, bounds, selection ?? undefined));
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
        >
          <ExportTools cluster={cluster} name={name} lines={lines} range={range} link={link} />
        </SummaryPanel>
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
        trails={history.trails}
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
