import { LEVEL_RANK } from '~domain/problems/record.ts';
import { describeIncidentLength } from '~domain/summary/incident-facts.ts';
import type { ListedIncident } from '~wire/incident.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useClusterName } from '../components/useClusterName.ts';
import { Cause, Instances, OperatorAction } from './incident-cells.tsx';
import type { Staleness } from './useStaleness.tsx';

const COLUMNS = [
  { head: 'What happened' },
  { head: 'Start', width: 'w-44 xl:w-56' },
  { head: 'Length', width: 'w-28 xl:w-36' },
  { head: 'Instances down', width: 'w-1/4' },
  { head: 'Operator action', width: 'w-1/6' },
];

type IncidentListProps = {
  incidents: readonly ListedIncident[];
  staleness: Staleness;
  namesCluster: boolean;
  isSearch: boolean;
};

/** Lists the open incidents, worst first, and then the resolved ones, newest first. */
export function IncidentList({ incidents, staleness, namesCluster, isSearch }: IncidentListProps) {
  const { stale, asOfMs } = staleness;
  const nowMs = useNow('live');
  const nameOf = useClusterName();
  const rankOf = ({ currentSeverity }: ListedIncident): number => LEVEL_RANK[currentSeverity ?? 'ok'];
  const rows = incidents
    .toSorted((a, b) => rankOf(b) - rankOf(a))
    .map((incident) => ({
      key: incident.id,
      cells: [
        <Cause
          key="cause"
          {...{ incident, stale, isSearch }}
          cluster={namesCluster ? nameOf(incident.cluster) : null}
        />,
        <Timestamp key="start" atMs={incident.startedAtMs} nowMs={nowMs} />,
        describeIncidentLength(incident, asOfMs, stale),
        <Instances key="instances" incident={incident} />,
        <OperatorAction key="action" incident={incident} nowMs={nowMs} />,
      ],
    }));
  return <StackedTable isInline label="Incidents" columns={COLUMNS} rows={rows} />;
}
