import type { ReactNode } from 'react';
import { Link, useParams } from 'react-router';
import { type StatusShapeKind, formatLatency } from '~domain/member-status.ts';
import { ElapsedTime } from '../../components/Timestamp.tsx';
import { StatusShape, probeShape } from '../../components/StatusShape.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import type { TableColumn } from '../../ui/TableRow.tsx';
import type { Column } from '../../url/overview.ts';
import { usePaths } from '../../url/paths.ts';
import { type MemberRow, otherRoles } from './member-rows.ts';
import { instancesCell, loadCell, memoryCell, storageCell, uptimeCell } from './metric-cells.tsx';

/** Narrow screens have no column headers, so metrics go on the last line, each prefixed with its name. */
const NARROW_METRIC =
  'max-md:order-5 max-md:col-span-2 max-md:text-sm max-md:before:whitespace-pre max-md:before:text-faint';

export const MEMBER_COLUMN_DEFS: Readonly<Record<Column, TableColumn<MemberRow>>> = {
  name: {
    label: 'Name',
    track: 'minmax(8rem,1.2fr)',
    narrow: 'max-md:col-span-4',
    cell: ({ member }) => <RowLink name={member.server_name} />,
  },
  status: {
    label: 'Status',
    track: 'minmax(10rem,1fr)',
    narrow: 'max-md:order-2 max-md:col-span-3',
    cell: statusCell,
  },
  seen: {
    label: 'Reachable',
    track: 'minmax(9rem,1fr)',
    narrow: 'max-md:order-3 max-md:col-span-3',
    cell: reachableCell,
  },
  database: {
    label: 'Database',
    track: '4.5rem',
    narrow: 'max-md:order-1 max-md:col-span-2 max-md:text-right',
    cell: ({ databaseRole, lxd }) => (
      <span
        className={
          databaseRole === 'leader' && !lxd.stale
            ? 'font-semibold'
            : databaseRole === 'spare'
              ? 'text-faint'
              : ''
        }
      >
        {databaseRole}
      </span>
    ),
  },
  load: {
    label: 'Load',
    track: '5.5rem',
    narrow: `${NARROW_METRIC} max-md:before:content-['load_']`,
    cell: loadCell,
  },
  memory: {
    label: 'Memory',
    track: '5.5rem',
    narrow: `${NARROW_METRIC} max-md:before:content-['memory_']`,
    cell: memoryCell,
  },
  storage: {
    label: 'Storage',
    track: 'minmax(9rem,.9fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['storage_']`,
    cell: storageCell,
  },
  instances: { label: 'Instances', track: '6.5rem', cell: instancesCell },
  uptime: { label: 'Uptime', track: '5.5rem', cell: uptimeCell },
  version: { label: 'Version', track: '4rem', cell: ({ member }) => textCell([member.probe.version ?? '']) },
  roles: {
    label: 'Other roles',
    track: 'minmax(7rem,.9fr)',
    cell: ({ member }) => textCell(otherRoles(member)),
  },
  'failure-domain': {
    label: 'Failure domain',
    track: 'minmax(6.5rem,.7fr)',
    cell: ({ member }) => textCell([member.failure_domain]),
  },
  groups: { label: 'Groups', track: 'minmax(6.5rem,.9fr)', cell: ({ member }) => textCell(member.groups) },
  architecture: {
    label: 'Architecture',
    track: '6.5rem',
    cell: ({ member }) => textCell([member.architecture]),
  },
  description: {
    label: 'Description',
    track: 'minmax(9rem,1.4fr)',
    cell: ({ member }) => textCell([member.description]),
  },
  url: { label: 'URL', track: 'minmax(12rem,1.2fr)', cell: ({ member }) => textCell([member.url]) },
};

/** The link's click area covers the whole row. */
function RowLink({ name }: { name: string }) {
  const { cluster = '' } = useParams();
  return (
    <Link
      to={usePaths().member(cluster, name)}
      className="outline-none after:absolute after:inset-0 focus-visible:after:outline-2 focus-visible:after:-outline-offset-2 focus-visible:after:outline-accent"
    >
      <UntrustedText text={name} />
    </Link>
  );
}

function textCell(items: readonly string[]): ReactNode {
  const text = items.filter((item) => item !== '').join(', ');
  return text === '' ? <span className="text-faint">–</span> : <UntrustedText text={text} />;
}

function statusCell({ statusSince, lxd }: MemberRow, nowMs: number): ReactNode {
  const { shape, word } = lxd;
  return (
    <StatusLabel shape={shape} word={word} strong={shape !== 'online' && !lxd.stale}>
      {!lxd.stale && <ElapsedTime since={statusSince} nowMs={nowMs} />}
    </StatusLabel>
  );
}

function reachableCell({ member: { probe }, probeStatus }: MemberRow, nowMs: number): ReactNode {
  // Healthy members show only their latency. A second icon in every row would add noise.
  if (probeStatus.state === 'answering' && probe.slow === undefined)
    return <span className="block pl-[1.375rem]">{probeStatus.word}</span>;
  const showDuration = probeStatus.state === 'silent' || probeStatus.state === 'wrong';
  return (
    <StatusLabel
      shape={probeShape(probeStatus)}
      word={probeStatus.word}
      strong={showDuration || probeStatus.slow === true}
    >
      {showDuration && <ElapsedTime since={probe.since} nowMs={nowMs} />}
      {probe.slow && `usually ${formatLatency(probe.slow.usualMs)}`}
    </StatusLabel>
  );
}

type StatusLabelProps = { shape: StatusShapeKind; word: string; strong: boolean; children: ReactNode };

function StatusLabel({ shape, word, strong, children }: StatusLabelProps) {
  return (
    <span className="flex items-center gap-2">
      <StatusShape shape={shape} />
      <UntrustedText text={word} className={`one-line ${strong ? 'font-semibold' : ''}`} />
      <span className="shrink-0 text-sm text-faint">{children}</span>
    </span>
  );
}
