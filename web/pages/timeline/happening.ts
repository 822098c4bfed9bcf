import type { Shape } from '~domain/witness.ts';
import type { Bounds } from '../../lib/stretches.ts';
import type { TimelineKind } from '../../url/timeline-filter.ts';

/**
 * An event on the timeline. `endMs` equals `atMs` for an instantaneous event and is null for an ongoing one.
 * If the event was detected after a data gap, `sinceMs` is the last observation before it. `member` is null
 * for a cluster-wide event. `by` is the requester, if known. `shape` is set only for a problem.
 */
export type Happening = {
  key: string;
  kind: TimelineKind;
  atMs: number;
  endMs: number | null;
  sinceMs: number | null;
  member: string | null;
  text: string;
  by: string | null;
  shape: Shape | null;
};

type Told = Partial<Happening> & Pick<Happening, 'kind' | 'text'>;

/** Creates an event, which is instantaneous unless `endMs` is given. */
export const happening = (told: Told & Pick<Happening, 'key' | 'atMs'>): Happening => ({
  endMs: told.atMs,
  sinceMs: null,
  member: null,
  by: null,
  shape: null,
  ...told,
});

/** Creates an event from an interval. An interval that reaches `untilMs` is ongoing. */
export const held = ({ fromMs, toMs }: Bounds, untilMs: number, told: Told): Happening =>
  happening({
    key: `${fromMs} ${told.member ?? ''} ${told.text}`,
    atMs: fromMs,
    endMs: toMs >= untilMs ? null : toMs,
    ...told,
  });
