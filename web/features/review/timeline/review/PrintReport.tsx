import { type ReactNode, useSyncExternalStore } from 'react';
import { createPortal } from 'react-dom';
import { type ChronicleEntry, chronicle } from '~domain/activity/chronicle.ts';
import { distinctChanges } from '~domain/activity/distinct.ts';
import { withOutcome } from '~domain/activity/problem-changes.ts';
import { type MemberAvailability, availability } from '~domain/summary/availability.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { formatShare } from '~domain/text/share.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { Note } from '~wire/history.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { SummaryEntry } from '~wire/review.ts';
import type { StatusHistory } from '~wire/series.ts';
import { useZone } from '../../../../core/url/display.tsx';
import { eventWording } from '../../../../lib/activity/format-event.ts';
import { formatBetween, formatFull } from '../../../../lib/time/instant.ts';
import type { Bounds } from '../../../../lib/time/intervals.ts';
import { zoneTitle } from '../../../../lib/time/zone-labels.ts';
import { DataTable } from '../../../../ui/DataTable.tsx';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { Markdown } from '../../../notes/Markdown.tsx';
import { availabilityRows, formatDurationCell, downtimeMs, formatNoData } from './availability-rows.ts';
import { ClusterAvailabilityLine } from './AvailabilityPanel.tsx';
import { PrintLanes } from './PrintLanes.tsx';
import { SummaryLines } from './SummaryPanel.tsx';
import printStyles from './print.css?url';

/** The history of the visible range. Changes and events before `completeFromMs` may be missing. */
export type ReviewHistory = {
  statusHistory: StatusHistory;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  completeFromMs: number;
};

type PrintReportProps = {
  name: string;
  product: string;
  history: ReviewHistory;
  notes: readonly Note[];
  lines: readonly SummaryEntry[];
  range: Bounds;
  link: string;
  nowMs: number;
};

/**
 * Renders the review as a printable incident report. It is mounted only during printing and does not depend
 * on the scroll position.
 */
export function PrintReport(props: PrintReportProps) {
  const printing = usePrinting();
  return (
    <>
      <link rel="stylesheet" href={printStyles} media="print" />
      {printing && createPortal(<ReportDocument {...props} />, document.body)}
    </>
  );
}

/** Limits the length of the printed report. The downloadable export contains every entry. */
const MAX_ENTRIES = 1000;

function ReportDocument({ name, product, history, notes, lines, range, link, nowMs }: PrintReportProps) {
  const zone = useZone();
  const changes = distinctChanges(history.changes).map(withOutcome);
  // Notes are printed in their own section.
  const entries = chronicle({ ...history, changes, notes: [] }, range.fromMs, range.toMs, eventWording);
  const stats = availability(history.statusHistory, range.fromMs, range.toMs);
  const time = (atMs: number): string => formatFull(atMs, zone);
  return (
    <article className="print-report flex flex-col gap-5">
      <header>
        <h1 className="text-xl font-semibold">
          Incident report: <UntrustedText text={name} />
        </h1>
        <p>
          {time(range.fromMs)} to {time(range.toMs)}, {formatPreciseDuration(range.toMs - range.fromMs)}
        </p>
        <p className="text-sm text-soft">
          {zoneTitle(zone)} · recorded by Rollcall{product !== 'Rollcall' && ` from ${product}`} · printed{' '}
          {time(nowMs)}
        </p>
        <p className="text-sm text-soft">{link}</p>
      </header>
      <ReportSection title="Summary">
        <SummaryLines lines={lines} />
      </ReportSection>
      <ReportSection title="Lanes">
        <p className="pb-1 text-sm text-soft">
          Thin: OK. Hollow: maintenance. Striped: degraded. Solid: down or critical. Hatched: unknown. Line on
          top: database leader.
        </p>
        <PrintLanes statusHistory={history.statusHistory} bounds={range} />
      </ReportSection>
      {notes.length > 0 && (
        <ReportSection title="Notes">
          {notes.map((note) => (
            <div key={note.id} className="keep-together border-t border-line py-2">
              <p className="text-sm text-soft">
                {time(note.fromMs)}
                {note.toMs !== null && ` to ${time(note.toMs)}`}
                <UntrustedText prefix=" · " text={note.author} />
              </p>
              <Markdown text={note.text} />
            </div>
          ))}
        </ReportSection>
      )}
      <ReportSection title="Availability">
        <ClusterAvailabilityLine stats={stats.cluster} />
        <PrintAvailability
          rows={availabilityRows(stats.members, { column: null, descending: false })}
          product={product}
        />
      </ReportSection>
      <ReportSection title="Events">
        <EventTable entries={entries} time={time} />
      </ReportSection>
    </article>
  );
}

const ReportSection = ({ title, children }: { title: string; children: ReactNode }) => (
  <section>
    <h2 className="border-b border-edge pb-1 font-semibold">{title}</h2>
    {children}
  </section>
);

type PrintAvailabilityProps = { rows: readonly MemberAvailability[]; product: string };

const PrintAvailability = ({ rows, product }: PrintAvailabilityProps) => (
  <DataTable
    label="Availability"
    rows={rows}
    keyOf={({ member }) => member}
    className="text-sm"
    columns={[
      { head: 'Member', cell: ({ member }) => <UntrustedText text={member} /> },
      { head: 'Reachable', cell: ({ upShare }) => formatShare(upShare) },
      { head: 'Unreachable', cell: (row) => formatDurationCell(downtimeMs(row)) },
      { head: 'No data', cell: formatNoData },
      { head: `${product}: Online`, cell: ({ onlineShare }) => formatShare(onlineShare) },
      { head: 'Offline', cell: ({ lxd }) => formatDurationCell(lxd.offline) },
      { head: 'Evacuated', cell: ({ lxd }) => formatDurationCell(lxd.evacuated) },
    ]}
  />
);

type EventTableProps = { entries: readonly ChronicleEntry[]; time(atMs: number): string };

function EventTable({ entries, time }: EventTableProps) {
  const zone = useZone();
  if (entries.length === 0) return <p className="py-2">No events.</p>;
  return (
    <>
      <table className="w-full text-sm">
        <tbody>
          {entries.slice(0, MAX_ENTRIES).map((entry) => (
            <tr
              key={`${entry.source} ${'id' in entry.item ? entry.item.id : entry.atMs}`}
              className="border-b border-line align-top"
            >
              <td className="w-48 py-0.5 pr-4 whitespace-nowrap text-soft">{time(entry.atMs)}</td>
              <th scope="row" className="w-32 py-0.5 pr-4 text-left font-medium">
                {entry.member === null ? '' : <UntrustedText text={entry.member} />}
              </th>
              <td className="py-0.5">
                <UntrustedText text={entry.text} />
                {entry.evidence !== null && entry.evidence !== '' && (
                  <span className="text-soft">
                    {' · '}
                    <UntrustedText text={plainMessage(entry.evidence)} />
                  </span>
                )}
                {entry.source === 'change' && entry.item.sinceMs !== null && (
                  <span className="block text-soft">
                    {formatBetween(entry.item.sinceMs, entry.atMs, zone)}, during a data gap
                  </span>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {entries.length > MAX_ENTRIES && (
        <p className="py-2">
          Showing the first {MAX_ENTRIES} of {entries.length} events. Export the range for the full list.
        </p>
      )}
    </>
  );
}

const printMedia = matchMedia('print');
let printing = printMedia.matches;

/**
 * Tracks whether the page is being printed. Browsers fire `beforeprint` just before they lay out the pages.
 * Print emulation in developer tools changes only the media query.
 */
function subscribe(listener: () => void): () => void {
  const controller = new AbortController();
  const { signal } = controller;
  const setPrinting = (value: boolean) => (): void => {
    printing = value;
    listener();
  };
  window.addEventListener('beforeprint', setPrinting(true), { signal });
  window.addEventListener('afterprint', setPrinting(false), { signal });
  printMedia.addEventListener('change', ({ matches }) => setPrinting(matches)(), { signal });
  return () => controller.abort();
}

const usePrinting = (): boolean => useSyncExternalStore(subscribe, () => printing);
