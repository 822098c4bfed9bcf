import type { StatusShapeKind } from '~domain/member-status.ts';
import type { Bounds } from '../../lib/intervals.ts';
import type { TimelineKind } from '../../url/timeline-filter.ts';

/**
 * An event on the timeline. `endMs` equals `atMs` for an instantaneous event and is null for an ongoing one.
 * If the event was detected after a data gap, `sinceMs` is the last observation before it. `member` is null
 * for a cluster-wide event. `by` is the requester, if known. `shape` is set only for a problem.
 */
export type TimelineEvent = {
  key: string;
  kind: TimelineKind;
  atMs: number;
  endMs: number | null;
  sinceMs: number | null;
  member: string | null;
  text: string;
  by: string | null;
  shape: StatusShapeKind | null;
};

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

/** Creates an event from an interval. An interval that reaches `untilMs` is ongoing. */
export const eventFromInterval = (
  { fromMs, toMs }: Bounds,
  untilMs: number,
  fields: EventFields,
): TimelineEvent =>
  createTimelineEvent({
    key: `${fromMs} ${fields.member ?? ''} ${fields.text}`,
    atMs: fromMs,
    endMs: toMs >= untilMs ? null : toMs,
    ...fields,
  });
