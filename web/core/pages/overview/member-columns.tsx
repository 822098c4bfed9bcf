import { type ReactNode, lazy } from 'react';
import { Link, useParams } from 'react-router';
import { type StatusShapeKind, formatLatency, isWaiting } from '~domain/members/member-status.ts';
import { abridge } from '~domain/text/abridge.ts';
import { describeTrendPeriod } from '~domain/trend-ranges.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { describeRole } from '../../../lib/status/member-readings.ts';
import { versionOf, versionsDiffer } from '../../../lib/status/member-version.ts';
import { textWidthRem } from '../../../lib/text/short-names.ts';
import { formatInstant } from '../../../lib/time/instant.ts';
import { minWidthRem } from '../../../ui/name-columns.ts';
import { Suspense } from '../../../ui/Suspense.tsx';
import type { TableColumn } from '../../../ui/TableRow.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { StatusShape, probeShape } from '../../components/StatusShape.tsx';
import { ElapsedTime } from '../../components/time/Timestamp.tsx';
import { useZone } from '../../url/display.tsx';
import type { Column } from '../../url/overview.ts';
import { usePaths } from '../../url/paths.ts';
import { messageOf, unusualMessageOf } from './member-message.ts';
import { type MemberRow, otherRoles } from './member-rows.ts';
import { instancesCell, loadCell, memoryCell, storageCell, uptimeCell } from './metric-cells.tsx';

const StatusStrip = lazy(async () => ({ default: (await import('./member-strip-cell.tsx')).StatusStrip }));

/** Narrow screens have no column headers, so metrics are named. A member that is down omits them. */
const NARROW_METRIC =
  'max-md:order-5 max-md:in-[.down-row]:hidden max-md:text-xs max-md:before:whitespace-pre max-md:before:text-faint';

export const nameOf = ({ member }: MemberRow): string => member.server_name;

type ColumnDefs = Readonly<Record<Column, TableColumn<MemberRow>>>;

export const MEMBER_COLUMN_DEFS: ColumnDefs = {
  name: {
    label: 'Name',
    track: 'minmax(4rem,.5fr)',
    narrow: 'max-md:flex-auto',
    nameOf,
    cell: ({ member, hostsRollcall }) => (
      <>
        <RowLink name={member.server_name} />
        {hostsRollcall && <span className="ml-0.5 text-sm font-normal text-faint"> runs Rollcall</span>}
      </>
    ),
  },
  status: {
    label: 'Status',
    track: 'minmax(9.5rem,.5fr)',
    narrow: 'max-md:order-2',
    cell: statusAndMessageCell,
  },
  seen: {
    label: 'Reachable',
    track: '5.5rem',
    narrow: 'max-md:order-3 max-md:min-w-11 max-md:in-[.down-row]:order-5',
    cell: reachableCell,
  },
  database: {
    label: 'Database',
    track: '4.5rem',
    narrow: 'max-md:order-1 max-md:text-sm',
    cell: databaseCell,
  },
  load: {
    label: 'Load',
    track: 'minmax(5.25rem,.35fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['load_']`,
    cell: loadCell,
  },
  memory: {
    label: 'Memory',
    track: 'minmax(5.75rem,.35fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['memory_']`,
    cell: memoryCell,
  },
  storage: {
    label: 'Storage',
    track: 'minmax(5.75rem,.35fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['storage_']`,
    cell: storageCell,
  },
  instances: {
    label: 'Instances',
    track: 'minmax(8rem,1.7fr)',
    narrow:
      'max-md:order-7 max-md:mr-3 max-md:w-full max-md:text-sm max-md:leading-6 max-md:in-[.down-row]:order-5 max-md:in-[.down-row]:w-3/5 max-md:in-[.down-row]:grow',
    cell: instancesCell,
  },
  uptime: { label: 'Uptime', track: '5rem', cell: uptimeCell },
  version: {
    label: 'Version',
    track: '3.5rem',
    cell: versionCell,
  },
  history: {
    label: 'Last 24 h',
    track: 'minmax(4.5rem,.6fr)',
    narrow: 'max-md:order-6 max-md:mr-2 max-md:ml-auto max-md:h-4 max-md:w-14',
    sortable: false,
    cell: historyCell,
  },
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
  message: {
    label: 'Message',
    track: 'minmax(12rem,1.6fr)',
    narrow: 'max-md:order-8 max-md:w-full max-md:text-sm',
    cell: (row, nowMs) => <MessageCell row={row} nowMs={nowMs} />,
  },
};

const WIDE_STATUS_TRACK = 'minmax(13rem,1.2fr)';
const OWN_HOST_LABEL_REM = 5.25;

const widestRem = (texts: readonly string[]): number =>
  texts.reduce((widest, text) => Math.max(widest, textWidthRem(text)), 0);

/** A long URL gets no more than this, so that the other columns stay in view. */
const MAX_URL_REM = 24;

const urlRemOf = ({ members }: ClusterSnapshot): number =>
  Math.min(Math.ceil(widestRem(members.map(({ url }) => url))), MAX_URL_REM);

/**
 * Whether the URLs fit beside `columns` and the whole names. It assumes the wide Status column, so that the URLs do
 * not vanish when a member fails.
 */
export function hasRoomForUrl(
  snapshot: ClusterSnapshot,
  columns: readonly Column[],
  tableRem: number,
): boolean {
  const { members, cluster } = snapshot;
  const nameRem = widestRem(members.map(({ server_name }) => server_name));
  const tracks: Partial<Record<Column, string>> = {
    name: `${Math.max(4, nameRem + (cluster.ownHost ? OWN_HOST_LABEL_REM : 0))}rem`,
    status: WIDE_STATUS_TRACK,
    url: `${urlRemOf(snapshot)}rem`,
  };
  const sized = [...columns, 'url' as const].map((column) => ({
    track: tracks[column] ?? MEMBER_COLUMN_DEFS[column].track,
  }));
  return minWidthRem(sized) <= tableRem;
}

/** Widens the columns in which some row has more to say than usual. */
export function columnDefsFor(rows: readonly MemberRow[], columns: readonly Column[]): ColumnDefs {
  const { name, status, seen, version, history, url } = MEMBER_COLUMN_DEFS;
  const snapshot = rows[0]?.snapshot;
  const period = snapshot ? describeTrendPeriod(snapshot.recording.firstMs, snapshot.observedAtMs) : '24 h';
  const hasMessageColumn = columns.includes('message');
  const hasNote = rows.some(
    (row) => row.conclusion.note !== null || (!hasMessageColumn && unusualMessageOf(row) !== ''),
  );
  return {
    ...MEMBER_COLUMN_DEFS,
    name: rows.some(({ hostsRollcall }) => hostsRollcall)
      ? { ...name, besideNameRem: OWN_HOST_LABEL_REM }
      : name,
    version:
      snapshot && versionsDiffer(snapshot)
        ? { ...version, narrow: 'max-md:order-1 max-md:text-sm' }
        : version,
    history: { ...history, label: `Last ${period}` },
    status: {
      ...status,
      ...(hasNote && { track: WIDE_STATUS_TRACK }),
      ...(hasMessageColumn && { cell: statusCell }),
    },
    url: snapshot ? { ...url, track: `${Math.max(4, urlRemOf(snapshot))}rem` } : url,
    seen: rows.every(showsOnlyLatency) ? seen : { ...seen, track: 'minmax(7.5rem,12rem)' },
  };
}

const showsOnlyLatency = ({ member, probeStatus }: MemberRow): boolean =>
  probeStatus.state === 'answering' && member.probe.slow === undefined;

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

function MessageCell({ row, nowMs }: { row: MemberRow; nowMs: number }): ReactNode {
  const zone = useZone();
  return wrappedCell(messageOf(row, (atMs) => formatInstant(atMs, zone, nowMs)));
}

function textCell(items: readonly string[]): ReactNode {
  const text = items.filter((item) => item !== '').join(', ');
  return text === '' ? <span className="text-faint">–</span> : <UntrustedText text={text} />;
}

/** What three lines of the narrowest column hold. The member's page has the whole message. */
const MAX_MESSAGE_CHARS = 75;

const wrappedCell = (text: string): ReactNode => (
  <span className="line-clamp-3 whitespace-normal wrap-anywhere">
    {textCell([abridge(text, MAX_MESSAGE_CHARS)])}
  </span>
);

function historyCell(row: MemberRow, nowMs: number): ReactNode {
  if (row.history === undefined) return null;
  if (row.history === null)
    return (
      <span title="The history could not be loaded" className="text-faint">
        –
      </span>
    );
  return (
    <Suspense>
      <StatusStrip row={row} history={row.history} nowMs={nowMs} />
    </Suspense>
  );
}

function statusCell({ conclusion: { shape, word, since, note } }: MemberRow, nowMs: number): ReactNode {
  return (
    <StatusLabel shape={shape} word={word} strong={shape !== 'online' && shape !== 'unknown'}>
      {note === null ? since && <ElapsedTime since={since} nowMs={nowMs} /> : <UntrustedText text={note} />}
    </StatusLabel>
  );
}

function statusAndMessageCell(row: MemberRow, nowMs: number): ReactNode {
  const message = unusualMessageOf(row);
  return (
    <>
      {statusCell(row, nowMs)}
      {message !== '' && <div className="pl-5 text-sm text-soft max-md:max-w-44">{wrappedCell(message)}</div>}
    </>
  );
}

function databaseCell({ readings: { role } }: MemberRow): ReactNode {
  return (
    <span className={role.value === 'spare' || !role.isCurrent ? 'text-faint' : undefined}>
      {describeRole(role)}
    </span>
  );
}

function versionCell({ member, unreachable }: MemberRow): ReactNode {
  const isOutOfDate = unreachable && member.upgrade !== 'waiting';
  return (
    <span className={isOutOfDate ? 'text-faint' : undefined}>{textCell([versionOf(member) ?? ''])}</span>
  );
}

function reachableCell(row: MemberRow, nowMs: number): ReactNode {
  const {
    member: { probe },
    probeStatus,
  } = row;
  // Healthy members show only their latency. A second icon in every row would add noise.
  if (showsOnlyLatency(row))
    return <span className="block max-md:text-right max-md:text-sm">{probeStatus.word}</span>;
  const showDuration = probeStatus.state === 'silent' || probeStatus.state === 'wrong';
  return (
    <StatusLabel
      shape={probeShape(probeStatus, isWaiting(row.member, row.snapshot, nowMs))}
      word={probeStatus.word}
      strong={showDuration || probeStatus.slow === true}
    >
      {showDuration && <ElapsedTime since={probe.since} nowMs={nowMs} />}
      {probe.slow && `usually ${formatLatency(probe.slow.usualMs)}`}
    </StatusLabel>
  );
}

type StatusLabelProps = {
  shape: StatusShapeKind;
  word: string;
  strong: boolean;
  children: ReactNode;
};

function StatusLabel({ shape, word, strong, children }: StatusLabelProps) {
  return (
    <span className="flex gap-2">
      <span className="flex h-5 shrink-0 items-center">
        <StatusShape shape={shape} />
      </span>
      <span className="flex min-w-0 flex-wrap items-baseline gap-x-2 whitespace-normal">
        <UntrustedText text={word} className={`line-clamp-2 ${strong ? 'font-semibold' : ''}`} />
        <span className="text-sm text-faint">{children}</span>
      </span>
    </span>
  );
}
