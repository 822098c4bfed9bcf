/** Maps key presses on the timeline to actions. */

import type { Period } from '#web/features/review/url/period.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { type HistoryExtent, zoomIn, shiftPeriod, zoomOut } from '../bounds.ts';
import type { SubjectLane } from '../lanes/subject-lanes.ts';
import type { TimelineData } from '../timeline-data.ts';
import { nextStop, stopsOf } from './cursor.ts';

/** Number of rows that Page Up and Page Down skip. */
const PAGE_ROWS = 10;

export type LanePosition = { row: number; atMs: number };

/** The `mark` action sets the start of a selection, or its end if one is in progress. */
export type LaneKeyAction =
  | { kind: 'go'; position: LanePosition }
  | { kind: 'period'; step(bounds: Bounds): Period | null }
  | { kind: 'moment'; atMs: number }
  | { kind: 'mark'; atMs: number }
  | { kind: 'zoom' }
  | { kind: 'open'; lane: SubjectLane }
  | { kind: 'evidence'; member: string }
  | { kind: 'leave' };

type KeyContext = { timeline: TimelineData; bounds: Bounds; extent: HistoryExtent };

/** Returns null if the key has no binding. */
export function actionForKey(
  key: string,
  shift: boolean,
  { row, atMs }: LanePosition,
  { timeline, bounds, extent }: KeyContext,
): LaneKeyAction | null {
  const { headRows, lanes } = timeline;
  const lane = lanes[row - headRows.length];
  const toRow = (target: number): LaneKeyAction => ({
    kind: 'go',
    position: { row: Math.min(Math.max(target, 0), headRows.length + lanes.length - 1), atMs },
  });
  const toTime = (targetMs: number): LaneKeyAction => ({ kind: 'go', position: { row, atMs: targetMs } });
  const toPeriod = (step: (from: Bounds) => Period | null): LaneKeyAction => ({ kind: 'period', step });
  switch (key) {
    case 'ArrowUp':
      return toRow(row - 1);
    case 'ArrowDown':
      return toRow(row + 1);
    case 'PageUp':
      return toRow(row - PAGE_ROWS);
    case 'PageDown':
      return toRow(row + PAGE_ROWS);
    case 'ArrowLeft':
      return shift
        ? toPeriod((from) => shiftPeriod(from, -1, extent))
        : toTime(nextStop(stopsIn(row, timeline, bounds), atMs, -1));
    case 'ArrowRight':
      return shift
        ? toPeriod((from) => shiftPeriod(from, 1, extent))
        : toTime(nextStop(stopsIn(row, timeline, bounds), atMs, 1));
    case '[':
      return toPeriod((from) => shiftPeriod(from, -1, extent));
    case ']':
      return toPeriod((from) => shiftPeriod(from, 1, extent));
    case 'p':
      return toTime(nextStop(allStops(timeline, bounds), atMs, -1));
    case 'n':
      return toTime(nextStop(allStops(timeline, bounds), atMs, 1));
    case 'Home':
      return toTime(bounds.fromMs);
    case 'End':
      return toTime(bounds.toMs - 1);
    case '+':
    case '=':
      return toPeriod((from) => zoomIn(from, atMs, extent));
    case '-':
      return toPeriod((from) => zoomOut(from, extent));
    case 'Enter':
      return { kind: 'moment', atMs };
    case 's':
      return { kind: 'mark', atMs };
    case 'z':
      return { kind: 'zoom' };
    case 'm':
      return lane === undefined ? null : { kind: 'open', lane };
    case 'e':
      return lane?.subject.kind === 'member' ? { kind: 'evidence', member: lane.name } : null;
    case 'Escape':
      return { kind: 'leave' };
    default:
      return null;
  }
}

function stopsIn(row: number, scene: TimelineData, bounds: Bounds): number[] {
  const head = scene.headRows[row];
  if (head === 'verdict') return stopsOf([scene.levels], [], bounds);
  if (head !== undefined) return stopsOf([], scene.eventsIn(head), bounds);
  const lane = scene.lanes[row - scene.headRows.length];
  return lane === undefined ? [] : stopsOf([lane.states], lane.events, bounds);
}

const allStops = (scene: TimelineData, bounds: Bounds): number[] =>
  stopsOf([scene.levels, scene.leaders, ...scene.lanes.map(({ states }) => states)], scene.events, bounds);
