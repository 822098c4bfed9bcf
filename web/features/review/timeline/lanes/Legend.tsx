import type { ReactNode } from 'react';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { statusBands } from '#web/core/components/lanes/bands.ts';
import { levelShape } from '#web/core/components/lanes/member-lanes.ts';
import { Track } from '#web/core/components/lanes/Track.tsx';
import { type Bounds, within } from '#web/lib/time/intervals.ts';
import { eventsWithin } from '../events/timeline-event.ts';
import type { TimelineData } from '../timeline-data.ts';

/** A shape means the same in every row. */
const SHAPES = [
  ['online', 'OK'],
  ['evacuated', 'Maintenance'],
  ['attention', 'Degraded'],
  ['offline', 'Down or critical'],
  ['unknown', 'Unknown'],
] as const;

/** Explains only the marks that are drawn within `bounds`. */
export function Legend({ timeline, bounds }: { timeline: TimelineData; bounds: Bounds }) {
  const { lanes, levels, leaders, gaps, headRows } = timeline;
  const events = eventsWithin(headRows.filter((row) => row !== 'verdict').flatMap(timeline.eventsIn), bounds);
  const shapes = new Set<StatusShapeKind | null>([
    ...within(headRows.includes('verdict') ? levels : [], bounds).map(({ value }) => levelShape(value)),
    ...lanes.flatMap(({ states }) => within(states, bounds).map(({ value }) => value.shape)),
    ...events.map(({ shape }) => shape),
    ...within(gaps, bounds).map(() => 'unknown' as const),
  ]);
  const hasLeader =
    timeline.showsTicks &&
    within(leaders, bounds).some(({ value }) => timeline.rows.some(({ name }) => name === value));
  return (
    <LegendEntries
      shapes={shapes}
      hasLeader={hasLeader}
      hasEvents={events.some(({ shape }) => shape === null)}
    />
  );
}

type LegendEntriesProps = {
  shapes: ReadonlySet<StatusShapeKind | null>;
  hasLeader: boolean;
  hasEvents: boolean;
};

export function LegendEntries({ shapes, hasLeader, hasEvents }: LegendEntriesProps) {
  return (
    <div role="group" aria-label="Legend" className="text-sm text-soft">
      <ul className="flex flex-wrap gap-x-4">
        {SHAPES.map(
          ([shape, label]) => shapes.has(shape) && <StatusEntry key={shape} shape={shape} label={label} />,
        )}
        {hasLeader && (
          <Entry
            label="Leader"
            mark={<path d="M4 6l4 4l-4 4l-4-4zM0 9.25h16v1.5H0z" className="fill-ink" />}
          />
        )}
        {hasEvents && <Entry label="Event" mark={<path d="M7 5h2v10h-2z" className="fill-soft" />} />}
      </ul>
    </div>
  );
}

export const StatusEntry = ({ shape, label }: { shape: StatusShapeKind; label: string }) => (
  <Entry
    label={label}
    mark={<Track pieces={new Map([[shape, [{ x: 1, end: 15 }]]])} bands={statusBands(24)} />}
  />
);

const Entry = ({ label, mark }: { label: string; mark: ReactNode }) => (
  <li className="flex h-6 items-center gap-1.5">
    <svg aria-hidden="true" width="16" height="20" className="shrink-0">
      {mark}
    </svg>
    {label}
  </li>
);
