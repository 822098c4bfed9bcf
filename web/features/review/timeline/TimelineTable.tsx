import { useMemo } from 'react';
import { type Terms, termsOf } from '~domain/members/terms.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { formatBetween } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { LongTable } from '#web/ui/LongTable.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { TimelineFilter } from '../url/timeline-filter.ts';
import { EventText } from './events/EventLinks.tsx';
import type { TimelineEvent } from './events/timeline-event.ts';
import { entriesOf } from './table-entries.ts';
import type { TimelineHistory, TimelineData } from './timeline-data.ts';

type TimelineTableProps = {
  cluster: string;
  timeline: TimelineData;
  history: TimelineHistory;
  filter: TimelineFilter;
  bounds: Bounds;
  /** Whether `bounds` follows the current time. */
  live: boolean;
  isStandalone: boolean;
  nowMs: number;
};

/** How often the entries are rebuilt while the range follows the current time. */
const LIVE_STEP_MS = 10_000;
const COLUMNS = ['from', 'who', 'what', 'lasting'] as const;

/** Shows the same data as the lanes, in a table. */
export function TimelineTable({
  cluster,
  timeline,
  history,
  filter,
  bounds,
  live,
  isStandalone,
  nowMs,
}: TimelineTableProps) {
  const step = (atMs: number, round: (steps: number) => number): number =>
    live ? round(atMs / LIVE_STEP_MS) * LIVE_STEP_MS : atMs;
  const [fromMs, toMs] = [step(bounds.fromMs, Math.floor), step(bounds.toMs, Math.ceil)];
  const terms = termsOf(isStandalone);
  const names = timeline.rows.map(({ name }) => name).join('\n');
  const entries = useMemo(
    () => entriesOf(timeline, { fromMs, toMs }, filter, isStandalone),
    // oxlint-disable-next-line react/exhaustive-deps -- the timeline data is rebuilt every second, but the entries depend only on these values
    [history, names, filter, fromMs, toMs, isStandalone],
  );
  return (
    <LongTable
      label="Timeline"
      rows={entries}
      keyOf={keyOf}
      columns={COLUMNS}
      columnDefs={useMemo(
        () => createColumns(cluster, timeline.endMs, terms),
        [cluster, timeline.endMs, terms],
      )}
      head="who"
      nowMs={nowMs}
      estimateHeightPx={guessPx}
      className="flex-1"
    />
  );
}

const keyOf = ({ key }: TimelineEvent): string => key;
const guessPx = (_entry: TimelineEvent, stacked: boolean): number => (stacked ? 63 : 35);

/** The start of such an entry is only when Rollcall found it. */
function UnseenTime({ sinceMs, atMs }: { sinceMs: number; atMs: number }) {
  return `, ${formatBetween(sinceMs, atMs, useZone())}`;
}

/** The duration of an ongoing entry is measured up to `endMs`. */
const createColumns = (
  cluster: string,
  endMs: number,
  terms: Terms,
): Readonly<Record<(typeof COLUMNS)[number], TableColumn<TimelineEvent>>> => ({
  from: {
    label: 'Start',
    track: '13rem',
    narrow: 'text-soft max-md:col-span-4',
    cell: ({ atMs }, nowMs) => <Timestamp atMs={atMs} nowMs={nowMs} />,
  },
  who: {
    label: terms.Member,
    track: 'minmax(0,1fr)',
    narrow: 'max-md:order-2 max-md:col-span-3',
    nameOf: ({ member }) => member ?? terms.Cluster,
    cell: ({ member }) =>
      member === null ? (
        <span className="font-normal text-soft">{terms.Cluster}</span>
      ) : (
        <MemberLink name={member} />
      ),
  },
  what: {
    label: 'Event',
    track: 'minmax(0,2fr)',
    narrow: 'max-md:order-3 max-md:col-span-3',
    cell: (event) => (
      <span className="flex items-center gap-2 max-md:justify-end">
        {event.shape !== null && <StatusShape shape={event.shape} className="size-3" />}
        <span className="min-w-0 wrap-anywhere md:one-line">
          <EventText cluster={cluster} event={event} />
          <span className="text-soft">
            <UntrustedText prefix=", by " text={event.by} />
            {event.sinceMs !== null && <UnseenTime sinceMs={event.sinceMs} atMs={event.atMs} />}
          </span>
        </span>
      </span>
    ),
  },
  lasting: {
    label: 'Duration',
    track: '11rem',
    narrow: 'text-soft max-md:order-1 max-md:col-span-2 max-md:text-right',
    cell({ atMs, endMs: ownEndMs, isCut }, nowMs) {
      const toMs = ownEndMs ?? endMs;
      const bound = isCut || (ownEndMs === null && toMs < nowMs) ? 'at least ' : '';
      return toMs > atMs && `${bound}${formatDuration(toMs - atMs)}${toMs >= nowMs ? ' so far' : ''}`;
    },
  },
});
