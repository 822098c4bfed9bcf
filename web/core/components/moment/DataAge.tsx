import { useSearchParams } from 'react-router';
import { DATA_GAP_LABELS } from '~domain/text/data-gap.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { ClusterResponse } from '~wire/api.ts';
import type { DataGap, HistoryPoint as MomentState } from '~wire/history-point.ts';
import { withAt } from '#web/core/url/at.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { Timestamp } from '../time/Timestamp.tsx';

type DataAgeProps = { view: Pick<ClusterResponse, 'snapshot' | 'moment'>; atMs: number };

/** Shows the age of the data at the selected time. */
export function DataAge({ view: { snapshot, moment }, atMs }: DataAgeProps) {
  const seenMs = snapshot.parts.members.observedAtMs;
  if (moment?.state === 'before') return <BeforeFirstRecord moment={moment} atMs={atMs} />;
  // The member list may be among the unreadable records, which `UnreadableNote` reports.
  if (seenMs === null) return moment?.unreadable ? null : ' · no data yet';
  return ` · data was ${formatDuration(atMs - seenMs)} old`;
}

function BeforeFirstRecord({ moment: { firstMs }, atMs }: { moment: MomentState; atMs: number }) {
  const [params] = useSearchParams();
  if (firstMs === null) return ' · nothing recorded yet';
  return (
    <>
      {' · '}no data before <Timestamp atMs={firstMs} nowMs={atMs} />
      {' · '}
      <TextLink to={{ search: withAt(params, firstMs).toString() }} look="banner">
        Go to the first record
      </TextLink>
    </>
  );
}

export function UnreadableNote({ count }: { count: number }) {
  const records = count === 1 ? '1 record' : `${count} records`;
  return (
    <p className="basis-full font-medium">
      This version of Rollcall cannot read {records} from this time, so some data is missing.
    </p>
  );
}

/** Explains the data gap that contains the selected time. */
export function DataGapNote({ gap: { fromMs, toMs, cause }, atMs }: { gap: DataGap; atMs: number }) {
  return (
    <p className="basis-full font-medium first-letter:uppercase">
      {DATA_GAP_LABELS[cause]} {toMs === null ? 'since' : 'from'} <Timestamp atMs={fromMs} nowMs={atMs} />
      {toMs !== null && (
        <>
          {' to '}
          <Timestamp atMs={toMs} fromMs={fromMs} nowMs={atMs} />
        </>
      )}
      : showing the last known state.
    </p>
  );
}
