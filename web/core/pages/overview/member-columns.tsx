import { type ReactNode, lazy } from 'react';
import { Link } from 'react-router';
import { type StatusShapeKind, formatLatency, isWaiting } from '~domain/members/member-status.ts';
import { describeRole } from '~domain/members/readings.ts';
import { abridge } from '~domain/text/abridge.ts';
import { describeTrendPeriod } from '~domain/trend-ranges.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { StatusShape, probeShape } from '#web/core/components/StatusShape.tsx';
import { ReadingAge } from '#web/core/components/time/ReadingAge.tsx';
import { ElapsedTime } from '#web/core/components/time/Timestamp.tsx';
import { useZone } from '#web/core/url/display.tsx';
import type { Column } from '#web/core/url/overview.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { versionOf, versionsDiffer } from '#web/lib/status/member-version.ts';
import { textWidthRem } from '#web/lib/text/short-names.ts';
import { formatInstant } from '#web/lib/time/instant.ts';
import { minWidthRem } from '#web/ui/name-columns.ts';
import { Suspense } from '#web/ui/Suspense.tsx';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { messageOf, unusualMessageOf } from './member-message.ts';
import { type MemberRow, otherRoles } from './member-rows.ts';
import {
  availableCell,
  committedCell,
  instancesCell,
  loadCell,
  memoryCell,
  poolFreeCell,
  storageCell,
  uptimeCell,
} from './metric-cells.tsx';

const StatusStrip = lazy(async () => ({ default: (await import('./member-strip-cell.tsx')).StatusStrip }));

/** Narrow screens have no column headers, so metrics are named. */
const NARROW_METRIC =
  'max-md:row-3 max-md:mr-2 max-md:h-4 max-md:text-xs max-md:before:whitespace-pre max-md:before:text-faint';

export const nameOf = ({ member }: MemberRow): string => member.server_name;

export const rowClassOf = ({ changed }: MemberRow): string => `steady-row ${changed ? 'just-changed' : ''}`;

type ColumnDefs = Readonly<Record<Column, TableColumn<MemberRow>>>;

export const MEMBER_COLUMN_DEFS: ColumnDefs = {
  name: {
    label: 'Name',
    track: 'minmax(4rem,.5fr)',
    narrow: 'max-md:col-span-full max-md:row-1 max-md:w-(--name-width)',
    nameOf,
    cell: ({ member, snapshot, hostsRollcall }) => (
      <>
        <MemberRowLink cluster={snapshot.cluster.key} name={member.server_name} />
        {hostsRollcall && <span className="block text-xs font-normal text-faint"> runs Rollcall</span>}
      </>
    ),
  },
  status: {
    label: 'Status',
    track: 'minmax(12.5rem,.7fr)',
    narrow: 'max-md:col-span-full max-md:row-[1/3] max-md:ml-(--name-width) max-md:min-h-8',
    cell: statusCell,
  },
  seen: {
    label: 'Reachable',
    track: '11rem',
    narrow: 'max-md:col-span-full max-md:row-5',
    cell: reachableCell,
  },
  database: {
    label: 'Database',
    track: '4.5rem',
    narrow: 'max-md:col-span-full max-md:row-2 max-md:w-17 max-md:text-sm',
    cell: databaseCell,
  },
  load: {
    label: 'Load',
    track: 'minmax(5.25rem,.35fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['load_'] load-cell`,
    cell: loadCell,
  },
  memory: {
    label: 'Memory',
    track: 'minmax(5.75rem,.35fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['memory_']`,
    cell: memoryCell,
  },
  available: { label: 'Memory available', track: '8rem', cell: availableCell },
  committed: { label: 'Memory committed', track: '8.75rem', cell: committedCell },
  storage: {
    label: 'Storage',
    track: 'minmax(5.75rem,.35fr)',
    narrow: `${NARROW_METRIC} max-md:before:content-['storage_']`,
    cell: storageCell,
  },
  'pool-free': { label: 'Pool free', track: 'minmax(7.5rem,.4fr)', cell: poolFreeCell },
  instances: {
    label: 'Instances',
    track: 'minmax(8rem,1.7fr)',
    narrow: 'max-md:col-span-full max-md:row-4 max-md:mr-3 max-md:h-6 max-md:text-sm max-md:leading-6',
    cell: instancesCell,
  },
  uptime: { label: 'Uptime', track: '5rem', cell: uptimeCell },
  version: {
    label: 'Version',
    track: '3.5rem',
    cell: versionCell,
  },
  kernel: { label: 'Kernel', track: 'minmax(9rem,.7fr)', cell: kernelCell },
  history: {
    label: 'Last 24 h',
    track: 'minmax(4.5rem,.6fr)',
    narrow: 'max-md:col-span-full max-md:row-2 max-md:ml-18 max-md:h-4 max-md:w-14',
    sortable: false,
    cell: (row, nowMs) => historyCell(row, nowMs, row.snapshot.recording.firstMs),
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
    narrow: 'max-md:col-span-full max-md:row-6 max-md:text-sm',
    cell: (row, nowMs) => <MessageCell row={row} nowMs={nowMs} />,
  },
};

const widestRem = (texts: readonly string[]): number =>
  texts.reduce((widest, text) => Math.max(widest, textWidthRem(text)), 0);

/** A long URL gets no more than this, so that the other columns stay in view. */
const MAX_URL_REM = 24;

const urlRemOf = ({ members }: ClusterSnapshot): number =>
  Math.min(Math.ceil(widestRem(members.map(({ url }) => url))), MAX_URL_REM);

/** Whether the URLs fit beside `columns` and the whole names. */
export function hasRoomForUrl(
  snapshot: ClusterSnapshot,
  columns: readonly Column[],
  tableRem: number,
): boolean {
  const nameRem = widestRem(snapshot.members.map(({ server_name }) => server_name));
  const tracks: Partial<Record<Column, string>> = {
    name: `${Math.max(4, nameRem)}rem`,
    // About three instances, whose names matter more than the URL.
    instances: '16rem',
    url: `${urlRemOf(snapshot)}rem`,
  };
  const sized = [...columns, 'url' as const].map((column) => ({
    track: tracks[column] ?? MEMBER_COLUMN_DEFS[column].track,
  }));
  return minWidthRem(sized) <= tableRem;
}

/** The history column for the period that `snapshot` has recorded, which also applies to rows of other clusters. */
export function historyColumnFor({
  recording: { firstMs },
  observedAtMs,
}: ClusterSnapshot): TableColumn<MemberRow> {
  const period = describeTrendPeriod(firstMs, observedAtMs);
  return {
    ...MEMBER_COLUMN_DEFS.history,
    // A period with two units, such as "1 h 24 min", fills the narrowest column by itself.
    label: period.split(/\s/).length > 2 ? period : `Last ${period}`,
    cell: (row, nowMs) => historyCell(row, nowMs, firstMs),
  };
}

/** Fits the columns to the cluster. No width may depend on a status, or the table would move during a fault. */
export function columnDefsFor(rows: readonly MemberRow[], columns: readonly Column[]): ColumnDefs {
  const { status, history, url } = MEMBER_COLUMN_DEFS;
  const snapshot = rows[0]?.snapshot;
  const isMixed = snapshot !== undefined && versionsDiffer(snapshot);
  return {
    ...MEMBER_COLUMN_DEFS,
    history: snapshot ? historyColumnFor(snapshot) : history,
    status: { ...status, cell: (row, nowMs) => statusCell(row, nowMs, columns, isMixed) },
    url: snapshot ? { ...url, track: `${Math.max(4, urlRemOf(snapshot))}rem` } : url,
  };
}

function MemberRowLink({ cluster, name }: { cluster: string; name: string }): ReactNode {
  return <RowLink to={usePaths().member(cluster, name)} name={name} />;
}

/** The link's click area covers the whole row. */
export function RowLink({ to, name }: { to: string; name: string }): ReactNode {
  return (
    <Link
      to={to}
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

function historyCell(row: MemberRow, nowMs: number, firstMs: number | null): ReactNode {
  if (row.history === undefined) return null;
  if (row.history === null)
    return (
      <span title="The history could not be loaded" className="text-faint">
        –
      </span>
    );
  return (
    <Suspense>
      <StatusStrip row={row} history={row.history} firstMs={firstMs} nowMs={nowMs} />
    </Suspense>
  );
}

/** A longer note can fill the second line, so the version number then goes at the end of the first. */
const SHORT_NOTE_CHARS = 15;

/** Adds an unusual message, and the version while versions are mixed, unless they have their own columns. */
function statusCell(
  row: MemberRow,
  nowMs: number,
  columns: readonly Column[] = [],
  isMixed = false,
): ReactNode {
  const { shape, word, since, note } = row.conclusion;
  const message = columns.includes('message') ? '' : unusualMessageOf(row);
  // LXD can report an upgrade before the probe sees it. Its whole sentence has no room beside a note.
  const reported = note === null ? undefined : /^LXD version is (newer|older) than/.exec(message)?.[1];
  const hasVersion = isMixed && versionOf(row.member) !== null && reported === undefined;
  const isNoteLong = (note ?? '').length > SHORT_NOTE_CHARS;
  const version = hasVersion && (
    <span
      className={`text-xs text-soft ${isNoteLong ? 'float-right' : 'float-left not-last:mr-1'} ${columns.includes('version') ? 'md:hidden' : ''}`}
    >
      <span className={isNoteLong ? 'sr-only' : undefined}> version </span>
      {versionCell(row)}{' '}
    </span>
  );
  const details = (
    <>
      {!isNoteLong && version}
      <UntrustedText
        text={reported ? `version ${reported}` : abridge(message, MAX_MESSAGE_CHARS)}
        className="block text-xs text-soft"
      />
    </>
  );
  return (
    <StatusLabel
      shape={shape}
      word={word}
      strong={shape !== 'online' && shape !== 'unknown'}
      aside={isNoteLong && version}
      details={details}
    >
      {note === null ? since && <ElapsedTime since={since} nowMs={nowMs} /> : <UntrustedText text={note} />}
    </StatusLabel>
  );
}

function databaseCell({ readings: { role }, age }: MemberRow, nowMs: number): ReactNode {
  return (
    <span className={role.value === 'spare' || !role.isCurrent ? 'text-faint' : undefined}>
      {describeRole(role)}
      <ReadingAge of={role} nowMs={nowMs} className={age ? 'sr-only' : 'block max-md:hidden'} />
    </span>
  );
}

function versionCell({ member, unreachable }: MemberRow): ReactNode {
  const isOutOfDate = unreachable && member.upgrade !== 'waiting';
  return (
    <span className={isOutOfDate ? 'text-faint' : undefined}>{textCell([versionOf(member) ?? ''])}</span>
  );
}

function kernelCell({ member, unreachable }: MemberRow): ReactNode {
  return (
    <span className={unreachable ? 'text-faint' : undefined}>{textCell([member.host?.kernel ?? ''])}</span>
  );
}

function reachableCell(row: MemberRow, nowMs: number): ReactNode {
  const {
    member: { probe },
    probeStatus,
  } = row;
  // Healthy members show only their latency. A second icon in every row would add noise.
  if (probeStatus.state === 'answering' && probe.slow === undefined) return probeStatus.word;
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
  aside?: ReactNode;
  details?: ReactNode;
  children: ReactNode;
};

/** The parts float, so that each wraps as a whole and a message fills the rest of the row's two lines. */
function StatusLabel({ shape, word, strong, aside, details, children }: StatusLabelProps) {
  return (
    <span className="flex gap-2">
      <span className="flex h-(--line-height) shrink-0 items-center">
        <StatusShape shape={shape} />
      </span>
      <span className="min-w-0 flex-1 whitespace-normal wrap-anywhere">
        <UntrustedText
          text={word}
          className={`float-left mr-2 line-clamp-2 ${strong ? 'font-semibold' : ''}`}
        />
        {aside}
        <span className="float-left mr-1 text-sm text-faint">{children}</span>
        {details}
      </span>
    </span>
  );
}
