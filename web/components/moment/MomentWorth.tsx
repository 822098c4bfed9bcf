import { Link, useSearchParams } from 'react-router';
import { formatDuration } from '~domain/duration.ts';
import { BLIND_CAUSE_WORDS, type BlindSpot, type Moment as MomentState } from '~wire/moment.ts';
import type { ClusterThen } from '../../api/queries.ts';
import { withAt } from '../../url/at.tsx';
import { Moment } from '../Moment.tsx';

type MomentWorthProps = { then: ClusterThen; atMs: number };

/** Shows the age of the data at the selected time. */
export function MomentWorth({ then: { snapshot, moment }, atMs }: MomentWorthProps) {
  const seenMs = snapshot.parts.members.observedAtMs;
  if (moment?.state === 'before') return <Before moment={moment} atMs={atMs} />;
  // The member list may be among the unreadable records, which `UnreadableNote` reports.
  if (seenMs === null) return moment?.unreadable ? null : ' · no member list yet';
  return ` · data was ${formatDuration(atMs - seenMs)} old`;
}

function Before({ moment: { firstMs }, atMs }: { moment: MomentState; atMs: number }) {
  const [params] = useSearchParams();
  if (firstMs === null) return ' · no data from this cluster yet';
  return (
    <>
      {' · '}no data before <Moment atMs={firstMs} nowMs={atMs} />
      {' · '}
      <Link to={{ search: withAt(params, firstMs).toString() }} className="underline underline-offset-3">
        Go to the first record
      </Link>
    </>
  );
}

export function UnreadableNote({ count }: { count: number }) {
  const what = count === 1 ? '1 record' : `${count} records`;
  return (
    <p className="basis-full font-medium">
      This version of Rollcall cannot read {what} from this time, so some data is missing.
    </p>
  );
}

/** Explains the data gap that contains the selected time. */
export function BlindNote({ blind: { fromMs, toMs, cause }, atMs }: { blind: BlindSpot; atMs: number }) {
  return (
    <p className="basis-full font-medium first-letter:uppercase">
      {BLIND_CAUSE_WORDS[cause]} {toMs === null ? 'since' : 'from'} <Moment atMs={fromMs} nowMs={atMs} />
      {toMs !== null && (
        <>
          {' to '}
          <Moment atMs={toMs} nowMs={atMs} />
        </>
      )}
      : showing the last known state.
    </p>
  );
}
