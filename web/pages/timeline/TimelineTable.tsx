import { useMemo } from 'react';
import { formatDuration } from '~domain/duration.ts';
import { MemberLink } from '../../components/MemberLink.tsx';
import { Moment } from '../../components/Moment.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import type { Bounds } from '../../lib/stretches.ts';
import { Foreign } from '../../ui/Foreign.tsx';
import { LongTable } from '../../ui/LongTable.tsx';
import type { TableColumn } from '../../ui/TableRow.tsx';
import type { TimelineFilter } from '../../url/timeline-filter.ts';
import type { Happening } from './happening.ts';
import type { Past, TimelineData } from './timeline-data.ts';
import { entriesOf } from './table-entries.ts';

type TimelineTableProps = {
  scene: TimelineData;
  past: Past;
  filter: TimelineFilter;
  bounds: Bounds;
  /** Whether `bounds` follows the current time. */
  live: boolean;
  nowMs: number;
};

/** How often the entries are rebuilt while the range follows the current time. */
const LIVE_STEP_MS = 10_000;
const COLUMNS = ['from', 'who', 'what', 'lasting'] as const;

/** Shows the same data as the lanes, in a table. */
export function TimelineTable({ scene, past, filter, bounds, live, nowMs }: TimelineTableProps) {
  const step = (atMs: number, round: (steps: number) => number): number =>
    live ? round(atMs / LIVE_STEP_MS) * LIVE_STEP_MS : atMs;
  const [fromMs, toMs] = [step(bounds.fromMs, Math.floor), step(bounds.toMs, Math.ceil)];
  const names = scene.rows.map(({ name }) => name).join('\n');
  const entries = useMemo(
    () => entriesOf(scene, { fromMs, toMs }, filter),
    // oxlint-disable-next-line react/exhaustive-deps -- the timeline data is rebuilt every second, but the entries depend only on these values
    [past, names, filter, fromMs, toMs],
  );
  return (
    <LongTable
      label="Timeline"
      rows={entries}
      keyOf={keyOf}
      columns={COLUMNS}
      looks={useMemo(() => looksUntil(scene.endMs), [scene.endMs])}
      head="who"
      nowMs={nowMs}
      guessPx={guessPx}
      className="flex-1"
    />
  );
}

const keyOf = ({ key }: Happening): string => key;
const guessPx = (_entry: Happening, stacked: boolean): number => (stacked ? 63 : 35);

/** The duration of an ongoing entry is measured up to `endMs`. */
const looksUntil = (endMs: number): Readonly<Record<(typeof COLUMNS)[number], TableColumn<Happening>>> => ({
  from: {
    label: 'Start',
    track: '13rem',
    narrow: 'text-soft max-md:col-span-4',
    cell: ({ atMs }, nowMs) => <Moment atMs={atMs} nowMs={nowMs} />,
  },
  who: {
    label: 'Member',
    track: 'minmax(0,1fr)',
    narrow: 'max-md:order-2 max-md:col-span-3',
    cell: ({ member }) =>
      member === null ? <span className="font-normal text-soft">Cluster</span> : <MemberLink name={member} />,
  },
  what: {
    label: 'Event',
    track: 'minmax(0,2fr)',
    narrow: 'max-md:order-3 max-md:col-span-3',
    cell: ({ shape, text, by }) => (
      <span className="flex items-center gap-2 max-md:justify-end">
        {shape !== null && <StatusShape shape={shape} className="size-3" />}
        <span className="one-line">
          <Foreign text={text} />
          <span className="text-soft">
            <Foreign after=" by " text={by} />
          </span>
        </span>
      </span>
    ),
  },
  lasting: {
    label: 'Duration',
    track: '11rem',
    narrow: 'text-soft max-md:order-1 max-md:col-span-2 max-md:text-right',
    cell({ atMs, endMs: ownEndMs }, nowMs) {
      const toMs = ownEndMs ?? endMs;
      return toMs > atMs && `${formatDuration(toMs - atMs)}${toMs >= nowMs ? ' so far' : ''}`;
    },
  },
});
