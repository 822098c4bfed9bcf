import type { ReactNode } from 'react';
import { DATA_GAP_LABELS } from '~domain/text/data-gap.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { intervalAt } from '#web/core/components/lanes/member-lanes.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useZone } from '#web/core/url/display.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Zone, formatClock, formatDay, formatInstant } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { HistoryExtent } from '../bounds.ts';
import type { TimelineEvent } from '../events/timeline-event.ts';
import { type Cursor, type CursorEntry, cursorMs, eventsNear, stateAt } from '../navigation/cursor.ts';
import type { TimelineData } from '../timeline-data.ts';

/** Events within this distance of the cursor are included in its description. */
const NEAR_PX = 6;

type CursorValueProps = {
  cursor: Cursor | null;
  timeline: TimelineData;
  bounds: Bounds;
  widthPx: number;
  extent: HistoryExtent;
  /** True while a range is being selected with the keyboard. */
  selecting: boolean;
};

/** Describes the data under the cursor. The line is always rendered, so hovering causes no layout shift. */
export function CursorValue({ cursor, timeline, bounds, widthPx, extent, selecting }: CursorValueProps) {
  const zone = useZone();
  const atMs = cursor === null ? 0 : cursorMs(cursor, bounds, widthPx);
  const near = (events: readonly TimelineEvent[]): TimelineEvent[] =>
    eventsNear(events, atMs, bounds, widthPx, NEAR_PX);
  return (
    <p
      aria-label="Cursor details"
      role="status"
      aria-live={cursor?.by === 'keys' ? 'polite' : 'off'}
      className={`flex min-h-10 shrink-0 flex-wrap items-center gap-x-4 gap-y-0.5 border-t border-line px-5 py-2 max-sm:h-15 max-sm:py-0 max-sm:content-center-safe max-sm:overflow-hidden max-sm:text-sm ${cursor === null ? '' : 'pointer-events-none sticky bottom-14 z-20 bg-surface md:bottom-0'}`}
    >
      {cursor === null ? (
        <span className="text-sm text-faint">
          <span className="sm:hidden pointer-coarse:hidden">
            Select a time, or drag to select a time range.
          </span>
          <span className="max-sm:hidden pointer-coarse:hidden">
            Hover for details, click to select a time, or drag to select a time range.
          </span>
          <span className="hidden pointer-coarse:inline">
            Tap for details, hold and drag to select a time range, or pinch to zoom.
          </span>
          <span className="max-md:hidden pointer-coarse:hidden">
            {' '}
            Scroll or press + and − to zoom. Press ? for shortcuts.
          </span>
        </span>
      ) : (
        <>
          <span className="font-medium whitespace-nowrap">{formatInstant(atMs, zone, extent.nowMs)}</span>
          {selecting && <span className="text-accent">Press s to finish selecting</span>}
          {atMs < extent.firstMs ? (
            <span className="text-soft">before the first record</span>
          ) : (
            <Row row={cursor.row} atMs={atMs} near={near} timeline={timeline} />
          )}
          <EntryList
            entries={stateAt(timeline.dataGaps, atMs, timeline.endMs, (cause) => ({
              text: DATA_GAP_LABELS[cause],
              shape: 'unknown',
            })).map((gap) => ({ ...gap, atLeast: false }))}
            nowMs={extent.nowMs}
          />
        </>
      )}
    </p>
  );
}

type RowProps = {
  row: number;
  atMs: number;
  near(events: readonly TimelineEvent[]): TimelineEvent[];
  timeline: TimelineData;
};

const EMPTY_LABELS = {
  incidents: 'No incident.',
  events: 'No events.',
  warnings: 'No warnings.',
  notes: 'Notes',
} as const;

function Row({ row, atMs, near, timeline }: RowProps) {
  const { nowMs, headRows, lanes, levels, leaders } = timeline;
  const { Cluster } = useTerms('live');
  const head = headRows[row];
  if (head !== undefined && head !== 'verdict') {
    const placeholder =
      head === 'warnings' && timeline.lasting.length > 0
        ? 'Only the warnings that last throughout this range.'
        : EMPTY_LABELS[head];
    return (
      <EntryList entries={near(timeline.eventsIn(head))} showMember placeholder={placeholder} nowMs={nowMs} />
    );
  }
  const lane = lanes[row - headRows.length];
  if (head === undefined && lane === undefined) return null;
  const states = lane?.states ?? levels.map((each) => ({ ...each, value: LEVEL_STYLES[each.value] }));
  const state = stateAt(states, atMs, nowMs, ({ label, shape }) => ({ text: label, shape }));
  const isLeader = lane?.subject.kind === 'member' && intervalAt(leaders, atMs)?.value === lane.name;
  return (
    <>
      <UntrustedText text={lane?.name ?? `${Cluster} status`} className="one-line max-w-80 font-medium" />
      {lane?.evidence !== undefined && <span className="text-soft">{lane.evidence}</span>}
      <EntryList entries={state} placeholder="No data for this time." nowMs={nowMs} />
      {isLeader && <span>database leader</span>}
      <EntryList
        entries={lane ? near(lane.events) : near(timeline.eventsIn('verdict')).slice(0, 1)}
        nowMs={nowMs}
      />
    </>
  );
}

/** Formats a time without its zone, and adds the date unless it is the day of `dayMs`. */
function shortTime(atMs: number, zone: Zone, dayMs: number): string {
  const day = formatDay(atMs, zone, dayMs);
  return day === null ? formatClock(atMs, zone) : `${day}, ${formatClock(atMs, zone)}`;
}

/** Formats the time of an event, or its start, end and duration. */
function formatEntryTime(
  { atMs, endMs, sinceMs, atLeast = false }: CursorEntry,
  zone: Zone,
  nowMs: number,
): string {
  const from = shortTime(atMs, zone, nowMs);
  // A second time has a date if its day differs from that of the first.
  if (sinceMs !== null && shortTime(sinceMs, zone, nowMs) !== from)
    return `between ${shortTime(sinceMs, zone, nowMs)} and ${shortTime(atMs, zone, sinceMs)}`;
  if (endMs === atMs) return from;
  const duration = `${atLeast ? 'at least ' : ''}${formatDuration((endMs ?? nowMs) - atMs)}`;
  if (endMs === null) return `since ${from}, ${duration}`;
  return `${from} to ${shortTime(endMs, zone, atMs)}, ${duration}`;
}

/** Only this many entries fit on one line. */
const MAX_ENTRIES = 2;

type EntryListProps = {
  entries: readonly CursorEntry[];
  /** Whether to prefix each entry with its member's name. */
  showMember?: boolean;
  /** Placeholder for an empty list. */
  placeholder?: ReactNode;
  nowMs: number;
};

function EntryList({ entries, showMember = false, placeholder = null, nowMs }: EntryListProps) {
  const zone = useZone();
  if (entries.length === 0) return placeholder !== null && <span className="text-soft">{placeholder}</span>;
  const times = entries.map((each) => formatEntryTime(each, zone, nowMs));
  return (
    <>
      {entries.slice(0, MAX_ENTRIES).map((each, index) => (
        <span key={each.key} className="flex max-w-full min-w-0 items-center gap-1.5">
          {each.shape !== null && <StatusShape shape={each.shape} className="size-3" />}
          <span className="one-line">
            {showMember && <UntrustedText text={each.member} className="font-medium" />}
            <UntrustedText prefix={showMember && each.member !== null ? ' ' : ''} text={each.text} />
            <span className="text-soft">
              <UntrustedText prefix=", by " text={each.by} />
            </span>
          </span>
          {times[index] !== times[index - 1] && (
            <span className="whitespace-nowrap text-soft">{times[index]}</span>
          )}
        </span>
      ))}
      {entries.length > MAX_ENTRIES && (
        <span className="text-soft">and {entries.length - MAX_ENTRIES} more</span>
      )}
    </>
  );
}
