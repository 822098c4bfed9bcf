import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { HOUR_MS } from '~domain/time.ts';
import type { IncidentSummary, Problem } from '~wire/incident.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { incidentQuery, rangeIncidentsQuery } from '../api/incidents.ts';
import { usePaths } from '../url/paths.ts';
import { StackedTable } from './StackedTable.tsx';
import { StatusShape } from './StatusShape.tsx';
import { Timestamp } from './time/Timestamp.tsx';

/** `texts` has one entry for each of the table's `heads`. */
export type OutageRow = Bounds & {
  witnessed: boolean;
  isPlanned: boolean;
  length: string;
  texts: string[];
  isWaiting?: boolean;
  /** Whether a problem at the same time is this outage or its cause. */
  isAbout(problem: Problem): boolean;
};

type OutageTableProps = {
  cluster: string;
  heads: readonly string[];
  /** Oldest first. */
  rows: readonly OutageRow[];
  nowMs: number;
};

const INITIAL_ROWS = 10;

const overlaps = ({ startedAtMs, endedAtMs }: IncidentSummary | Problem, { fromMs, toMs }: Bounds): boolean =>
  startedAtMs < toMs && fromMs < (endedAtMs ?? Infinity);

type IncidentLinkProps = { row: OutageRow; candidates: readonly IncidentSummary[] };

/** Links to the first candidate that is about the outage. Only a whole incident has its problems. */
function IncidentLink({ row, candidates: [first, ...others] }: IncidentLinkProps): ReactNode {
  const paths = usePaths();
  const { data } = useQuery({
    ...incidentQuery(first?.id ?? ''),
    // A resolved incident gets no further problems, so it is read once.
    enabled: ({ state }) => first !== undefined && typeof state.data?.endedAtMs !== 'number',
  });
  if (data === undefined) return null;
  if (data.problems.some((problem) => overlaps(problem, row) && row.isAbout(problem)))
    return <TextLink to={paths.incident(data.id)}>Incident</TextLink>;
  return others.length > 0 && <IncidentLink row={row} candidates={others} />;
}

/** Lists the outages of a member or an instance, with a link to the incident of each. */
export function OutageTable({ cluster, heads, rows, nowMs }: OutageTableProps) {
  const [showsAll, setShowsAll] = useState(false);
  const fromMs = Math.floor((rows[0]?.fromMs ?? 0) / HOUR_MS) * HOUR_MS;
  const incidents = useQuery(rangeIncidentsQuery(cluster, fromMs, null)).data?.items ?? [];
  const incidentLink = (row: OutageRow): ReactNode => {
    const candidates = incidents.filter((incident) => overlaps(incident, row));
    return candidates.length > 0 && !row.isPlanned && <IncidentLink row={row} candidates={candidates} />;
  };
  const shown = rows.toReversed().slice(0, showsAll ? undefined : INITIAL_ROWS);
  return (
    <>
      <StackedTable
        isDense
        label="Outages, newest first"
        columns={[
          { head: 'Start', width: 'w-56' },
          { head: 'Length', width: 'w-42' },
          ...heads.map((head, index) => ({ head, width: index === 0 ? '' : 'w-1/5' })),
          { head: 'Details', width: 'w-22', isAction: true },
        ]}
        rows={shown.map((row) => ({
          key: `${row.fromMs} ${row.isPlanned} ${row.isWaiting}`,
          cells: [
            <span key="start" className="md:font-normal">
              <Timestamp atMs={row.fromMs} nowMs={nowMs} />
              {!row.witnessed && ' or earlier'}
            </span>,
            <span key="length" className="flex items-baseline gap-1.5">
              <StatusShape
                shape={row.isPlanned ? 'evacuated' : row.isWaiting ? 'attention' : 'offline'}
                className="size-3 translate-y-px"
              />
              {keepUnits(row.length)}
            </span>,
            ...row.texts.map((text, index) =>
              text === '' ? null : <UntrustedText key={index} text={keepUnits(text)} />,
            ),
            incidentLink(row) || null,
          ],
        }))}
      />
      {rows.length > shown.length && (
        <Button
          look="link"
          onClick={() => setShowsAll(true)}
          className="border-t border-line px-5 py-2 text-left"
        >
          Show all {formatCount(rows.length)}
        </Button>
      )}
    </>
  );
}
