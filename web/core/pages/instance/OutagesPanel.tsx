import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import {
  type InstanceOutage,
  availabilityOf,
  describeCause,
  describeEnding,
  describeLength,
  outagesOf,
  timeIn,
} from '~domain/instances/spans.ts';
import { formatDuration, formatPreciseDuration } from '~domain/text/duration.ts';
import { HOUR_MS } from '~domain/time.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import { rangeIncidentsQuery } from '../../api/incidents.ts';
import { describeSpan, toSpanIntervals } from '../../components/instances/span-states.ts';
import { RIBBON_PX, Ribbon } from '../../components/lanes/Ribbon.tsx';
import { Track } from '../../components/lanes/Track.tsx';
import { minWidthPx, statusBands } from '../../components/lanes/bands.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Timestamp } from '../../components/time/Timestamp.tsx';
import { formatShare } from '~domain/text/share.ts';
import { toSegments } from '../../../lib/time/intervals.ts';
import { DataTable } from '../../../ui/DataTable.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';

type OutagesPanelProps = { cluster: string; history: InstanceHistory; nowMs: number; tools: ReactNode };

const BANDS = statusBands(RIBBON_PX);

/** Shows the instance's spans, and a row for each time that it was down. */
export function OutagesPanel({ cluster, history, nowMs, tools }: OutagesPanelProps) {
  const { spans, toMs } = history;
  // A history that is shorter than the range fills the strip.
  const bounds = { fromMs: spans[0]?.fromMs ?? history.fromMs, toMs };
  const outages = outagesOf(spans);
  const [availability, downMs, unknownMs] = [
    availabilityOf(spans),
    timeIn(spans, 'down'),
    timeIn(spans, 'unknown'),
  ];
  const draw = (widthPx: number) => (
    <svg aria-hidden="true" width={widthPx} height={RIBBON_PX} className="absolute inset-0">
      <Track
        pieces={toSegments(toSpanIntervals(spans), ({ shape }) => shape, minWidthPx, bounds, widthPx)}
        bands={BANDS}
      />
    </svg>
  );
  const notes = [
    outages.length === 0 &&
      (availability === null ? 'The instance was not seen running in this time range.' : 'No outages.'),
    bounds.fromMs > history.fromMs && `The history covers only ${formatDuration(toMs - bounds.fromMs)}.`,
    unknownMs >= 1000 && `The state was unknown for ${formatDuration(unknownMs)}, which is not counted.`,
    history.unreadable > 0 && 'Some stored records could not be read.',
  ].filter((note) => note !== false);
  const down = downMs > 0 ? `, ${formatPreciseDuration(downMs)} down` : '';
  return (
    <Panel
      title="Outages"
      count={availability === null ? '' : `${formatShare(availability)} available${down}`}
      tools={tools}
    >
      <Ribbon label="Status over time" spans={spans} bounds={bounds} describe={describeSpan} draw={draw} />
      {outages.length > 0 && <OutageTable cluster={cluster} outages={outages} toMs={toMs} nowMs={nowMs} />}
      {notes.length > 0 && <p className="px-5 py-2.5 text-sm text-soft">{notes.join(' ')}</p>}
    </Panel>
  );
}

type OutageTableProps = { cluster: string; outages: readonly InstanceOutage[]; toMs: number; nowMs: number };

function OutageTable({ cluster, outages, toMs, nowMs }: OutageTableProps) {
  const paths = usePaths();
  const fromMs = Math.floor((outages[0]?.fromMs ?? 0) / HOUR_MS) * HOUR_MS;
  const incidents = useQuery(rangeIncidentsQuery(cluster, fromMs, null)).data?.items ?? [];
  const incidentLink = (outage: InstanceOutage): ReactNode => {
    const incident = incidents.find(
      ({ startedAtMs, endedAtMs }) => startedAtMs < outage.toMs && outage.fromMs < (endedAtMs ?? Infinity),
    );
    return (
      incident &&
      outage.condition === 'down' && (
        <Link to={paths.incident(incident.id)} className="text-accent hover:underline">
          Incident
        </Link>
      )
    );
  };
  const lengthOf = (outage: InstanceOutage): ReactNode => (
    <span className="flex items-center gap-1.5 whitespace-nowrap">
      <StatusShape shape={outage.condition === 'down' ? 'offline' : 'evacuated'} className="size-3" />
      {describeLength(outage, toMs)}
    </span>
  );
  return (
    <DataTable
      label="Outages, newest first"
      rows={outages.toReversed()}
      keyOf={(outage) => String(outage.fromMs)}
      initialRows={10}
      columns={[
        {
          head: 'Start',
          cell: ({ fromMs: atMs, downtime }) => (
            <>
              <Timestamp atMs={atMs} nowMs={nowMs} />
              {downtime?.witnessed === false && ' or earlier'}
            </>
          ),
        },
        { head: 'Length', cell: lengthOf },
        { head: 'Cause', cell: ({ cause }) => <UntrustedText text={describeCause(cause)} /> },
        { head: 'End', cell: ({ ending }) => ending && <UntrustedText text={describeEnding(ending)} /> },
        { head: 'Details', cell: incidentLink },
      ]}
    />
  );
}
