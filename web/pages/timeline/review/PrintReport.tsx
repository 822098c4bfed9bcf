import { type ReactNode, useSyncExternalStore } from 'react';
import { createPortal } from 'react-dom';
import { type MemberAvailability, availability, formatShare } from '~domain/availability.ts';
import { type Entry, chronicle } from '~domain/chronicle.ts';
import { formatMeasured } from '~domain/duration.ts';
import type { Note } from '~wire/history.ts';
import type { Line } from '~domain/summary.ts';
import { plainMessage } from '~domain/plain-message.ts';
import { formatBetween, formatFull } from '../../../lib/instant.ts';
import type { Bounds } from '../../../lib/stretches.ts';
import { zoneTitle } from '../../../lib/zone-words.ts';
import { DataTable } from '../../../ui/DataTable.tsx';
import { Foreign } from '../../../ui/Foreign.tsx';
import { useZone } from '../../../url/display.tsx';
import { Markdown } from '../notes/Markdown.tsx';
import { PrintLanes } from './PrintLanes.tsx';
import type { ReviewPast } from './Review.tsx';
import { ClusterLine } from './AvailabilityPanel.tsx';
import { SummaryLines } from './SummaryPanel.tsx';
import { availabilityRows, lasting, missedMs, unknownWords } from './availability-rows.ts';
import printStyles from './print.css?url';

type PrintReportProps = {
  name: string;
  product: string;
  past: ReviewPast;
  notes: readonly Note[];
  lines: readonly Line[];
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
      {printing && createPortal(<Paper {...props} />, document.body)}
    </>
  );
}

/** Keeps the report readable. The export contains every entry. */
const MOST_ENTRIES = 1000;

function Paper({ name, product, past, notes, lines, range, link, nowMs }: PrintReportProps) {
  const zone = useZone();
  // Notes are printed in their own section.
  const entries = chronicle({ ...past, notes: [] }, range.fromMs, range.toMs);
  const found = availability(past.trails, range.fromMs, range.toMs);
  const time = (atMs: number): string => formatFull(atMs, zone);
  return (
    <article className="print-report flex flex-col gap-5">
      <header>
        <h1 className="text-xl font-semibold">
          Incident report: <Foreign text={name} />
        </h1>
        <p>
          {time(range.fromMs)} to {time(range.toMs)}, {formatMeasured(range.toMs - range.fromMs)}
        </p>
        <p className="text-sm text-soft">
          {zoneTitle(zone)} · recorded by Rollcall from {product} · printed {time(nowMs)}
        </p>
        <p className="text-sm text-soft">{link}</p>
      </header>
      <Part title="Summary">
        <SummaryLines lines={lines} />
      </Part>
      <Part title="Lanes">
        <p className="pb-1 text-sm text-soft">
          Bar: status in {product} (higher is worse, hatched is no data). Line below: Rollcall’s probe (thick
          if the member was unreachable or its response was unexpected). Thin line on top: database leader.
        </p>
        <PrintLanes trails={past.trails} bounds={range} />
      </Part>
      {notes.length > 0 && (
        <Part title="Notes">
          {notes.map((note) => (
            <div key={note.id} className="keep-together border-t border-line py-2">
              <p className="text-sm text-soft">
                {time(note.fromMs)}
                {note.toMs !== null && ` to ${time(note.toMs)}`}
                <Foreign after=" · " text={note.author} />
              </p>
              <Markdown text={note.text} />
            </div>
          ))}
        </Part>
      )}
      <Part title="Availability">
        <ClusterLine found={found.cluster} />
        <AvailabilityOnPaper
          rows={availabilityRows(found.members, { column: null, descending: false })}
          product={product}
        />
      </Part>
      <Part title="Events">
        <Happened entries={entries} time={time} />
      </Part>
    </article>
  );
}

const Part = ({ title, children }: { title: string; children: ReactNode }) => (
  <section>
    <h2 className="border-b border-edge pb-1 font-semibold">{title}</h2>
    {children}
  </section>
);

type AvailabilityOnPaperProps = { rows: readonly MemberAvailability[]; product: string };

const AvailabilityOnPaper = ({ rows, product }: AvailabilityOnPaperProps) => (
  <DataTable
    label="Availability"
    rows={rows}
    keyOf={({ member }) => member}
    className="text-sm"
    columns={[
      { head: 'Member', cell: ({ member }) => <Foreign text={member} /> },
      { head: 'Reachable', cell: ({ upShare }) => formatShare(upShare) },
      { head: 'Unreachable', cell: (row) => lasting(missedMs(row)) },
      { head: 'No data', cell: unknownWords },
      { head: `${product}: Online`, cell: ({ onlineShare }) => formatShare(onlineShare) },
      { head: 'Offline', cell: ({ lxd }) => lasting(lxd.offline) },
      { head: 'Evacuated', cell: ({ lxd }) => lasting(lxd.evacuated) },
    ]}
  />
);

type HappenedProps = { entries: readonly Entry[]; time(atMs: number): string };

function Happened({ entries, time }: HappenedProps) {
  const zone = useZone();
  if (entries.length === 0) return <p className="py-2">No events.</p>;
  return (
    <>
      <table className="w-full text-sm">
        <tbody>
          {entries.slice(0, MOST_ENTRIES).map((entry) => (
            <tr
              key={`${entry.source} ${'id' in entry.item ? entry.item.id : entry.atMs}`}
              className="border-b border-line align-top"
            >
              <td className="w-48 py-0.5 pr-4 whitespace-nowrap text-soft">{time(entry.atMs)}</td>
              <th scope="row" className="w-32 py-0.5 pr-4 text-left font-medium">
                {entry.member === null ? '' : <Foreign text={entry.member} />}
              </th>
              <td className="py-0.5">
                <Foreign text={entry.text} />
                {entry.evidence !== null && entry.evidence !== '' && (
                  <span className="text-soft">
                    {' · '}
                    <Foreign text={plainMessage(entry.evidence)} />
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
      {entries.length > MOST_ENTRIES && (
        <p className="py-2">
          Showing the first {MOST_ENTRIES} of {entries.length} events. Export the range for the full list.
        </p>
      )}
    </>
  );
}

const asPaper = matchMedia('print');
let printing = asPaper.matches;

/**
 * Tracks whether the page is being printed. Browsers fire `beforeprint` just before they lay out the pages.
 * Print emulation in developer tools changes only the media query.
 */
function subscribe(listener: () => void): () => void {
  const end = new AbortController();
  const { signal } = end;
  const turn = (now: boolean) => (): void => {
    printing = now;
    listener();
  };
  window.addEventListener('beforeprint', turn(true), { signal });
  window.addEventListener('afterprint', turn(false), { signal });
  asPaper.addEventListener('change', ({ matches }) => turn(matches)(), { signal });
  return () => end.abort();
}

const usePrinting = (): boolean => useSyncExternalStore(subscribe, () => printing);
