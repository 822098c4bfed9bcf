import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { TimelineKind } from '#web/features/review/url/timeline-filter.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

export type TimelineEvent = {
  key: string;
  kind: TimelineKind;
  atMs: number;
  /** Equals `atMs` for an instantaneous event, and is null for an ongoing one. */
  endMs: number | null;
  /** Set if the end was not observed, and lies between this time and `endMs`. */
  endAfterMs?: number;
  /** If the event was detected after a data gap, the time of the last observation before the gap. */
  sinceMs: number | null;
  /** Null for a cluster-wide event. */
  member: string | null;
  /** All members that an entry concerns, such as both ends of a move. */
  members?: readonly string[];
  text: string;
  /** A shorter text, for a row that already names the kind of event. */
  label?: string;
  /** The user who caused the event, or null if that is unknown. */
  by: string | null;
  /** The status icon, or null if the event is not a problem. */
  shape: StatusShapeKind | null;
  /** Set if it may have begun before `atMs`, where the loaded history begins. */
  isCut?: boolean;
  /** Set for an entry with an operation, which the filter for operations shows too. */
  isOperation?: boolean;
  /** The maintenance run, incident or problem that the event represents. */
  maintenanceRun?: string;
  incident?: string;
  problem?: ProblemRecord;
};

export const eventsWithin = (events: readonly TimelineEvent[], { fromMs, toMs }: Bounds): TimelineEvent[] =>
  events.filter(({ atMs, endMs }) => atMs < toMs && Math.max(endMs ?? Infinity, atMs + 1) > fromMs);

const severityOf = ({ shape }: TimelineEvent): number =>
  shape === 'offline' ? 2 : shape === 'attention' ? 1 : 0;

/** Sorts the most severe events first. */
export const bySeverity = (a: TimelineEvent, b: TimelineEvent): number => severityOf(b) - severityOf(a);

type EventFields = Partial<TimelineEvent> & Pick<TimelineEvent, 'kind' | 'text'>;

/** Creates an event, which is instantaneous unless `endMs` is given. */
export const createTimelineEvent = (
  fields: EventFields & Pick<TimelineEvent, 'key' | 'atMs'>,
): TimelineEvent => ({
  endMs: fields.atMs,
  sinceMs: null,
  member: null,
  by: null,
  shape: null,
  ...fields,
});

/** Creates an event from an interval. An interval that ends with the data, at `untilMs`, has no known end. */
export const eventFromInterval = (
  { fromMs, toMs }: Bounds,
  untilMs: number,
  fields: EventFields,
): TimelineEvent =>
  createTimelineEvent({
    key: `${fromMs} ${fields.member ?? ''} ${fields.text}`,
    atMs: fromMs,
    endMs: toMs === untilMs || toMs === Infinity ? null : toMs,
    ...fields,
  });
