import type { ReactNode } from 'react';
import { formatDuration } from '~domain/duration.ts';
import { BLIND_CAUSE_WORDS } from '~wire/moment.ts';
import {
  at as stretchAt,
  oursShape,
  oursWord,
  statusShape,
  statusWord,
} from '../../components/lanes/member-lanes.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { type Zone, formatClock, formatDay, formatInstant } from '../../lib/instant.ts';
import { LEVEL_LOOKS } from '../../lib/levels.ts';
import type { Bounds } from '../../lib/stretches.ts';
import { Foreign } from '../../ui/Foreign.tsx';
import { useZone } from '../../url/display.tsx';
import type { Memory } from './bounds.ts';
import { type Cursor, type Told, cursorMs, happeningsNear, heldAt } from './cursor.ts';
import type { Happening } from './happening.ts';
import type { MemberRow, TimelineData } from './timeline-data.ts';

/** Events within this distance of the cursor are included in the readout. */
const NEAR_PX = 6;

type CursorValueProps = {
  cursor: Cursor | null;
  scene: TimelineData;
  bounds: Bounds;
  widthPx: number;
  memory: Memory;
  /** True while a range is being selected with the keyboard. */
  marking: boolean;
};

/** Describes the data under the cursor. The line is always rendered, so hovering causes no layout shift. */
export function CursorValue({ cursor, scene, bounds, widthPx, memory, marking }: CursorValueProps) {
  const zone = useZone();
  const atMs = cursor === null ? 0 : cursorMs(cursor, bounds, widthPx);
  const near = (happenings: readonly Happening[]): Happening[] =>
    happeningsNear(happenings, atMs, bounds, widthPx, NEAR_PX);
  return (
    <p
      aria-label="Cursor details"
      role="status"
      aria-live={cursor?.by === 'keys' ? 'polite' : 'off'}
      className="flex min-h-10 shrink-0 flex-wrap items-center gap-x-4 gap-y-0.5 border-b border-line px-5 py-2 max-sm:h-20 max-sm:content-start max-sm:overflow-hidden max-sm:text-sm"
    >
      {cursor === null ? (
        <span className="text-soft">
          Hover for details, click to select a time, or drag to select a time range.
          <span className="max-md:hidden"> Scroll or press + and − to zoom. Press ? for shortcuts.</span>
        </span>
      ) : (
        <>
          <span className="font-medium whitespace-nowrap">{formatInstant(atMs, zone, memory.nowMs)}</span>
          {marking && <span className="text-accent">Press s to finish selecting</span>}
          {atMs < memory.firstMs ? (
            <span className="text-soft">before history starts</span>
          ) : (
            <Row row={cursor.row} atMs={atMs} near={near} scene={scene} />
          )}
          <All
            told={heldAt(scene.blind, atMs, scene.endMs, (cause) => ({
              text: BLIND_CAUSE_WORDS[cause],
              shape: 'unknown',
            })).map((spot) => ({ ...spot, atLeast: false }))}
            nowMs={memory.nowMs}
          />
        </>
      )}
    </p>
  );
}

type RowProps = {
  row: number;
  atMs: number;
  near(happenings: readonly Happening[]): Happening[];
  scene: TimelineData;
};

const NOTHING_WORDS = {
  events: 'No events.',
  operations: 'No operations.',
  warnings: 'No warnings.',
  alerts: 'No alerts.',
  notes: 'Notes',
} as const;
const NOT_KNOWN = 'No data for this time.';

function Row({ row, atMs, near, scene }: RowProps) {
  const content = scene.rowAt(row);
  const { nowMs } = scene;
  if (content === null) return null;
  switch (content.kind) {
    case 'verdict':
      return (
        <>
          <span className="font-medium">Cluster status</span>
          <All
            told={heldAt(scene.levels, atMs, nowMs, (level) => ({
              text: LEVEL_LOOKS[level].word,
              shape: LEVEL_LOOKS[level].shape,
            }))}
            none={NOT_KNOWN}
            nowMs={nowMs}
          />
        </>
      );
    case 'member':
      return <MemberReading member={content.member} atMs={atMs} near={near} scene={scene} />;
    default:
      return (
        <All
          told={near(scene.happeningsIn(content.kind))}
          named
          none={NOTHING_WORDS[content.kind]}
          nowMs={nowMs}
        />
      );
  }
}

type MemberReadingProps = Omit<RowProps, 'row'> & { member: MemberRow };

function MemberReading({ member, atMs, near, scene }: MemberReadingProps) {
  const { name } = member;
  const { nowMs } = scene;
  const { status, ours } = scene.laneOf(member);
  const said = heldAt(status, atMs, nowMs, (word) => ({ text: statusWord(word), shape: statusShape(word) }));
  const seen = heldAt(ours, atMs, nowMs, (word) => ({ text: oursWord(word), shape: oursShape(word) }));
  const isThere = stretchAt(ours, atMs)?.value !== 'absent';
  return (
    <>
      <Foreign text={name} className="one-line max-w-80 font-medium" />
      <All told={isThere ? [...said, ...seen] : said} none={NOT_KNOWN} nowMs={nowMs} />
      {stretchAt(scene.leaders, atMs)?.value === name && <span>database leader</span>}
      <All told={near(scene.happeningsOf(name))} nowMs={nowMs} />
    </>
  );
}

/** Formats a time without its zone, and adds the date unless it is today. */
function shortTime(atMs: number, zone: Zone, nowMs: number): string {
  const day = formatDay(atMs, zone, nowMs);
  return day === null ? formatClock(atMs, zone) : `${day}, ${formatClock(atMs, zone)}`;
}

/** Formats the time of an event, or its start, end and duration. */
function timeWords({ atMs, endMs, sinceMs, atLeast = false }: Told, zone: Zone, nowMs: number): string {
  const from = shortTime(atMs, zone, nowMs);
  if (sinceMs !== null) return `between ${shortTime(sinceMs, zone, nowMs)} and ${from}`;
  if (endMs === atMs) return from;
  const long = `${atLeast ? 'at least ' : ''}${formatDuration((endMs ?? nowMs) - atMs)}`;
  if (endMs === null) return `since ${from}, ${long}`;
  // Include the end date only if it differs from the start date.
  const sameDay = formatDay(endMs, zone, atMs) === null;
  return `${from} to ${shortTime(endMs, zone, sameDay ? endMs : nowMs)}, ${long}`;
}

/** Only this many entries fit on one line. */
const MOST = 2;

type AllProps = {
  told: readonly Told[];
  /** Whether to prefix each entry with its member's name. */
  named?: boolean;
  /** Placeholder for an empty list. */
  none?: ReactNode;
  nowMs: number;
};

function All({ told, named = false, none = null, nowMs }: AllProps) {
  const zone = useZone();
  if (told.length === 0) return none !== null && <span className="text-soft">{none}</span>;
  const times = told.map((each) => timeWords(each, zone, nowMs));
  return (
    <>
      {told.slice(0, MOST).map((each, index) => (
        <span key={each.key} className="flex max-w-full min-w-0 items-center gap-1.5">
          {each.shape !== null && <StatusShape shape={each.shape} className="size-3" />}
          <span className="one-line">
            {named && <Foreign text={each.member} className="font-medium" />}
            <Foreign after={named && each.member !== null ? ' ' : ''} text={each.text} />
            <span className="text-soft">
              <Foreign after=" by " text={each.by} />
            </span>
          </span>
          {times[index] !== times[index - 1] && (
            <span className="whitespace-nowrap text-soft">{times[index]}</span>
          )}
        </span>
      ))}
      {told.length > MOST && <span className="text-soft">and {told.length - MOST} more</span>}
    </>
  );
}
