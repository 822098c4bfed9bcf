import { useSuspenseQuery } from '@tanstack/react-query';
import { type PointerEvent, useMemo, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { type Availability, availabilityByDay } from '~domain/summary/availability.ts';
import { rangeStatusHistoryQuery } from '#web/core/api/history-queries.ts';
import { statusBands } from '#web/core/components/lanes/bands.ts';
import { Track } from '#web/core/components/lanes/Track.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import type { PixelSegment } from '#web/lib/time/intervals.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useSize } from '#web/ui/useSize.ts';
import { useVirtualRows } from '#web/ui/useVirtualRows.ts';
import { StatusEntry } from '../lanes/Legend.tsx';
import { type CalendarPosition, stepDay } from './calendar-keys.ts';
import {
  NOT_LISTED,
  clusterDayShape,
  clusterDayLabel,
  memberDayShape,
  memberDayLabel,
} from './day-labels.ts';
import { formatCalendarDay, lastDays, monthsOf } from './days.ts';
import { WaitNote } from './WaitNote.tsx';

const ROW_PX = 26;
const MONTHS_PX = 18;
const BANDS = statusBands(ROW_PX);
const LABEL_PX = { wide: 168, narrow: 96 } as const;
const NARROW_PX = 640;
const DAYS = { wide: 90, narrow: 30 } as const;

const estimateHeightPx = (): number => ROW_PX;

const LEGEND: readonly (readonly [StatusShapeKind, string])[] = [
  ['online', 'reachable for all recorded time'],
  ['attention', 'unreachable under 1% of the day'],
  ['offline', 'unreachable 1% or more'],
  ['unknown', 'less than half of the day recorded'],
];

type CalendarProps = { cluster: string; product: string; nowMs: number };

/** `name` is null for the cluster row. */
type Row = { name: string | null; shapes: readonly (StatusShapeKind | null)[] };

/** Shows daily availability for each member. Days follow the selected time zone. */
export function Calendar({ cluster, product, nowMs }: CalendarProps) {
  const paths = usePaths();
  const zone = useZone();
  const { Cluster } = useTerms('live');
  const navigate = useNavigate();
  const scroller = useRef<HTMLDivElement>(null);
  const { ref, size } = useSize();
  const [position, setPosition] = useState<CalendarPosition | null>(null);
  const narrow = size !== null && size.widthPx < NARROW_PX;
  const labelPx = narrow ? LABEL_PX.narrow : LABEL_PX.wide;
  const widthPx = Math.max(1, (size?.widthPx ?? 0) - labelPx - 20);
  const midnights = useLastDays(DAYS.wide, nowMs);
  const { data: statusHistory } = useSuspenseQuery(
    rangeStatusHistoryQuery(cluster, { fromMs: midnights[0] ?? 0, toMs: null, tail: '' }),
  );
  const all = useMemo(() => availabilityByDay(statusHistory, midnights), [statusHistory, midnights]);
  const days = useMemo(() => (narrow ? all.slice(-DAYS.narrow) : all), [all, narrow]);
  const rows = useMemo(() => rowsOf(days), [days]);
  const lanes = useVirtualRows({ count: rows.length, scroller, keyOf: String, estimateHeightPx });

  const positionOf = (event: PointerEvent): CalendarPosition | null => {
    const box = event.currentTarget.getBoundingClientRect();
    const day = Math.floor(((event.clientX - box.left - labelPx) / widthPx) * days.length);
    const row = Math.floor((event.clientY - box.top) / ROW_PX);
    return day < 0 || day >= days.length || row < 0 || row >= rows.length ? null : { row, day };
  };
  const activeDay = position === null ? undefined : days[position.day];
  const dayPath = (day: Availability): string =>
    paths.timeline(cluster, { period: { fromMs: day.fromMs, toMs: Math.min(day.toMs, nowMs) } });
  const onKey = (key: string): boolean => {
    if (key === 'Enter' && activeDay !== undefined) {
      void navigate(dayPath(activeDay));
      return true;
    }
    const next = stepDay(key, position, { days: days.length, rows: rows.length });
    if (next === undefined) return false;
    setPosition(next);
    if (next !== null) lanes.scrollTo(next.row, MONTHS_PX);
    return true;
  };

  const cellPx = widthPx / days.length;
  return (
    <>
      <p
        role="status"
        aria-label="Day"
        className="flex min-h-10 flex-wrap items-center gap-x-3 border-b border-line px-5 py-1.5 text-sm"
      >
        {position === null || activeDay === undefined ? (
          <span className="text-faint">
            {formatCalendarDay(days[0]?.fromMs ?? nowMs, zone)} to today. Hover over a day or use the arrow
            keys for details.
          </span>
        ) : (
          <DayDetails
            day={activeDay}
            name={rows[position.row]?.name ?? null}
            product={product}
            to={dayPath(activeDay)}
          />
        )}
      </p>
      <div
        ref={scroller}
        role="application"
        aria-roledescription="calendar"
        aria-label="Days: use the left and right arrows to move between days, up and down to move between rows, and Enter to open a day"
        tabIndex={0}
        onKeyDown={(event) => {
          const isOwnEvent = event.target === event.currentTarget;
          if (isOwnEvent && !event.ctrlKey && !event.metaKey && !event.altKey && onKey(event.key))
            event.preventDefault();
        }}
        className="max-h-[70dvh] min-h-0 flex-1 overflow-x-hidden overflow-y-auto py-2 outline-offset-[-2px]"
      >
        <div style={{ height: MONTHS_PX, marginLeft: labelPx }} className="relative text-sm text-faint">
          {monthsOf(
            days.map(({ fromMs }) => fromMs),
            zone,
          ).map(({ day, name }) => (
            <span key={day} style={{ left: day * cellPx }} className="absolute">
              {name}
            </span>
          ))}
        </div>
        <div
          ref={ref}
          style={{ height: lanes.heightPx }}
          className="relative cursor-pointer select-none"
          onPointerMove={(event) => setPosition(positionOf(event))}
          onPointerDown={(event) => setPosition(positionOf(event))}
          onDoubleClick={() => activeDay !== undefined && void navigate(dayPath(activeDay))}
        >
          {lanes.rows.map(({ index, topPx }) => {
            const row = rows[index];
            if (row === undefined) return null;
            return (
              <div
                key={row.name ?? ''}
                style={{ top: topPx, height: ROW_PX }}
                className={`absolute inset-x-0 flex items-center ${position?.row === index ? 'bg-hover' : ''}`}
              >
                <span style={{ width: labelPx }} className="one-line shrink-0 pr-3 pl-5 text-sm">
                  {row.name === null ? Cluster : <UntrustedText text={row.name} />}
                </span>
                <svg aria-hidden="true" width={widthPx} height={ROW_PX} className="shrink-0">
                  {position?.row === index && (
                    <rect
                      x={position.day * cellPx}
                      width={cellPx}
                      height={ROW_PX}
                      className="fill-accent/25"
                    />
                  )}
                  <Track pieces={piecesOf(row.shapes, cellPx)} bands={BANDS} />
                </svg>
              </div>
            );
          })}
        </div>
      </div>
      <ul
        aria-label="Calendar legend"
        className="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-0.5 border-t border-line px-5 py-2 text-sm text-soft"
      >
        {LEGEND.map(([shape, label]) => (
          <StatusEntry key={shape} shape={shape} label={label} />
        ))}
      </ul>
      <WaitNote statusHistory={statusHistory} range={{ fromMs: days[0]?.fromMs ?? nowMs, toMs: nowMs }} />
    </>
  );
}

/** Returns the day boundaries. The array identity is stable until the date changes. */
function useLastDays(count: number, nowMs: number): readonly number[] {
  const zone = useZone();
  const midnights = lastDays(count, nowMs, zone);
  const key = midnights.join();
  // oxlint-disable-next-line react/exhaustive-deps -- the array is rebuilt every second, but its contents change once a day
  return useMemo(() => midnights, [key]);
}

function rowsOf(days: readonly Availability[]): Row[] {
  const byName = new Map<string, (StatusShapeKind | null)[]>();
  for (const [index, { members }] of days.entries()) {
    for (const member of members) {
      const shapes = byName.get(member.member) ?? days.map(() => null);
      shapes[index] = memberDayShape(member);
      byName.set(member.member, shapes);
    }
  }
  const members = [...byName]
    .map(([name, shapes]) => ({ name, shapes }))
    .filter(({ shapes }) => shapes.some((shape) => shape !== null))
    .toSorted((a, b) => compareNatural(a.name, b.name));
  return [{ name: null, shapes: days.map(({ cluster }) => clusterDayShape(cluster)) }, ...members];
}

/** Leaves a gap between days so that each cell is distinct. */
function piecesOf(
  shapes: readonly (StatusShapeKind | null)[],
  cellPx: number,
): Map<StatusShapeKind, PixelSegment[]> {
  const pieces = new Map<StatusShapeKind, PixelSegment[]>();
  for (const [day, shape] of shapes.entries()) {
    if (shape === null) continue;
    const [x, end] = [Math.round(day * cellPx), Math.round((day + 1) * cellPx)];
    const piece = { x, end: Math.max(x + 1, end - 2) };
    const existing = pieces.get(shape);
    if (existing === undefined) pieces.set(shape, [piece]);
    else existing.push(piece);
  }
  return pieces;
}

type DayDetailsProps = { day: Availability; name: string | null; product: string; to: string };

function DayDetails({ day, name, product, to }: DayDetailsProps) {
  const zone = useZone();
  const { Cluster } = useTerms('live');
  const member = name === null ? undefined : day.members.find((each) => each.member === name);
  const label =
    name === null
      ? clusterDayLabel(day.cluster)
      : member === undefined
        ? NOT_LISTED
        : memberDayLabel(member, product);
  return (
    <>
      <span className="font-medium whitespace-nowrap">{formatCalendarDay(day.fromMs, zone)}</span>
      <span className="one-line max-w-48">{name === null ? Cluster : <UntrustedText text={name} />}</span>
      <span className="text-soft">{label}</span>
      <TextLink to={to} className="ml-auto">
        Show this day
      </TextLink>
    </>
  );
}
