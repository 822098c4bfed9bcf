import type { ReactNode } from 'react';
import { describeReducedCoverage } from '~domain/instances/instance-coverage.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useFollow } from '#web/core/api/live-context.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { type RowColumn, type RowConfig, TableRow } from '#web/ui/TableRow.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useHeldOrder } from '../overview/held-order.ts';
import { RowLink, columnDefsFor, nameOf, rowClassOf } from '../overview/member-columns.tsx';
import { type MemberRow, sortMembers } from '../overview/member-rows.ts';
import { useMemberRows } from '../overview/useMemberRows.ts';
import { ClusterVersion, RunningInstances } from './cluster-facts.tsx';
import { ClusterStatus, countProblems } from './ClusterStatus.tsx';
import { SERVER_COLUMNS } from './server-columns.ts';

type ServerRowsProps = {
  cluster: ClusterSummary;
  /** Undefined until it has loaded. */
  snapshot: ClusterSnapshot | undefined;
  columns: readonly RowColumn<MemberRow>[];
  /** Whether the page's headline is a problem of this cluster. */
  isInHeadline: boolean;
  isHeld: boolean;
};

/** The rows of one cluster, or the row of a standalone server. */
export function ServerRows(props: ServerRowsProps): ReactNode {
  const { cluster, snapshot, isInHeadline } = props;
  useFollow(cluster.key);
  const hasServers = snapshot !== undefined && snapshot.members.length > 0;
  return (
    <tbody role="rowgroup" className="rows-drawn block">
      {!(hasServers && isStandalone(snapshot)) && (
        <ClusterRow cluster={cluster} isInHeadline={isInHeadline} />
      )}
      {hasServers && <MemberRows {...props} />}
    </tbody>
  );
}

function ClusterRow({ cluster, isInHeadline }: Pick<ServerRowsProps, 'cluster' | 'isInHeadline'>): ReactNode {
  const { key, name, usage } = cluster;
  return (
    <tr role="row" className="cluster-row">
      <th role="rowheader" scope="row" className="text-left font-semibold wrap-anywhere">
        <TextLink look="name" to={usePaths().cluster(key)}>
          <UntrustedText text={name} />
        </TextLink>
      </th>
      <td role="cell" colSpan={SERVER_COLUMNS.length - 1}>
        <div className="min-w-0 md:flex-1">
          <ClusterStatus cluster={cluster} isInHeadline={isInHeadline} isCompact />
        </div>
        <p className="flex flex-wrap gap-x-4 text-sm">
          <RunningInstances cluster={cluster} />{' '}
          <Total label="memory" percent={usage?.memoryPercent ?? null} />
          <Total label="fullest pool" percent={usage?.poolPercent ?? null} />
          <span className="text-soft">
            <ClusterVersion cluster={cluster} />
          </span>
        </p>
      </td>
    </tr>
  );
}

function Total({ label, percent }: { label: string; percent: number | null }): ReactNode {
  if (percent === null) return null;
  return (
    <span>
      {percent}% <span className="text-soft">{label}</span>{' '}
    </span>
  );
}

const BY_SEVERITY = { column: null, descending: false } as const;

function MemberRows({ cluster, columns, isInHeadline, isHeld }: ServerRowsProps): ReactNode {
  const { view, look, nowMs } = useDashboard(cluster.key);
  const { snapshot, changes } = view;
  const sorted = sortMembers(snapshot.members, BY_SEVERITY, snapshot, nowMs);
  const members = useHeldOrder(
    sorted.map(({ server_name }) => server_name),
    isHeld,
  ).flatMap((name) => sorted.find(({ server_name }) => server_name === name) ?? []);
  const rows = useMemberRows({ snapshot, members, changes, columns: SERVER_COLUMNS, look, nowMs });
  const standalone = isStandalone(snapshot);
  const cells: Partial<Record<string, RowColumn<MemberRow>['cell']>> = {
    // Whether a status includes the version depends on the other members of its cluster.
    status: columnDefsFor(rows, SERVER_COLUMNS).status.cell,
    ...(standalone && { name: (row) => <StandaloneName cluster={cluster} row={row} /> }),
  };
  const rowConfig: RowConfig<MemberRow> = {
    columns: columns.map((column) => ({ ...column, cell: cells[column.name] ?? column.cell })),
    nowMs,
    rowClassName: (row) => `${rowClassOf(row)} ${standalone ? 'standalone-row' : 'indented-row'}`,
    extraCells: (row) =>
      standalone &&
      needsStatusLine(cluster, row, isInHeadline, nowMs) && (
        <td role="cell" className="status-line">
          <ClusterStatus
            cluster={cluster}
            isInHeadline={isInHeadline}
            showsLevel={isInHeadline || !(row.unreachable || cluster.level === 'unknown')}
            isCompact
          />
        </td>
      ),
  };
  return rows.map((row) => <TableRow key={nameOf(row)} row={row} rowConfig={rowConfig} />);
}

/** Whether a standalone server's status says more than its cells and the headline do. */
function needsStatusLine(
  cluster: ClusterSummary,
  { unreachable, snapshot }: MemberRow,
  isInHeadline: boolean,
  nowMs: number,
): boolean {
  const { level, leadingReason, usage } = cluster;
  if (isInHeadline) return !unreachable || countProblems(cluster) > 1;
  const monitorsInstances =
    typeof usage?.running === 'number' && describeReducedCoverage(snapshot.rings, nowMs) === null;
  return level !== 'ok' || leadingReason !== undefined || !monitorsInstances;
}

/** A standalone server goes by its configured name, as it does in the navigation and in alerts. */
function StandaloneName({ cluster, row }: { cluster: ClusterSummary; row: MemberRow }): ReactNode {
  return (
    <>
      <span className="font-semibold">
        <RowLink to={usePaths().cluster(cluster.key)} name={cluster.name} />
      </span>{' '}
      <span className="flex flex-wrap gap-x-2 text-xs font-normal whitespace-nowrap text-faint">
        <RunningInstances cluster={cluster} />{' '}
        <span className="one-line">
          <ClusterVersion cluster={cluster} />
          {row.hostsRollcall && ' · runs Rollcall'}
        </span>
      </span>
    </>
  );
}
