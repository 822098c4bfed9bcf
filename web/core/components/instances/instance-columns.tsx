import type { ReactNode } from 'react';
import { findNewestCopy } from '~domain/instances/copies.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { describeReason } from '~domain/instances/instance-reason.ts';
import { addressesOf } from '~domain/instances/instance.ts';
import { KINDS } from '~domain/problems/registry.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceProblemKind } from '~wire/instance-problem.ts';
import type { Instance } from '~wire/instance.ts';
import {
  FIGURE_SERIES,
  type FigureName,
  USAGE_FIGURES,
  type UsageUnit,
  seriesOfFigure,
} from '~wire/usage-series.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import { textWidthRem } from '#web/lib/text/short-names.ts';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Unknown } from '../FactList.tsx';
import { MemberLink } from '../MemberLink.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { RelativeTime } from '../time/RelativeTime.tsx';
import { ElapsedTime } from '../time/Timestamp.tsx';
import { FigureValue } from './FigureValue.tsx';
import { explainMatch } from './instance-filter.ts';
import { type InstanceRow, describeLastStatus, isUp, kindOf, shownStatus } from './instance-rows.ts';
import { InstanceLink } from './InstanceLink.tsx';
import { InstanceStatus } from './InstanceStatus.tsx';
import { InstanceStrip } from './InstanceStrip.tsx';
import { LimitMark, LimitedValue } from './LimitMark.tsx';
import { byFigure, figureOf, isHiddenByZfs } from './row-figures.ts';
import { type UsageMetric, UsageValue, usageOf } from './UsageValue.tsx';

const PROBLEM_LABELS: Readonly<Record<InstanceProblemKind, string>> = {
  stopped: 'Unexpected stop',
  'not-restarted': 'Did not come back',
  error: 'Failed',
  'restart-loop': 'Restart loop',
  frozen: 'Stays frozen',
};

/** A value on the second line of a narrow row. It is omitted there if it is empty. */
const SECOND_LINE =
  'max-md:order-5 max-md:text-sm max-md:leading-6 max-md:text-soft max-md:has-data-empty:hidden';

const EMPTY = (
  <span data-empty="">
    <Unknown />
  </span>
);

/** The width of a usual value. A rare longer one, such as `1022 KiB/s`, reaches into the gap after its column. */
const VALUE_REM: Readonly<Record<UsageUnit, number>> = {
  cores: 3.25,
  bytes: 3.75,
  bytesPerSecond: 4.5,
  count: 3,
};
/** The estimated width of a label is generous, and covers the rest of the icon. */
const SORT_ICON_REM = 0.25;
const ZFS_NOTE_REM = 7.5;

type FigureLayout = { isOnPhone?: boolean; hasZfsNote?: boolean };

export function figureColumn(
  figure: FigureName,
  { isOnPhone, hasZfsNote }: FigureLayout = {},
): TableColumn<InstanceRow> {
  const { label } = USAGE_FIGURES[figure];
  const valueRems = seriesOfFigure(figure).map((name) => VALUE_REM[FIGURE_SERIES[name].unit]);
  const rem = Math.max(...valueRems, textWidthRem(label) + SORT_ICON_REM).toFixed(2);
  return {
    label,
    track: hasZfsNote ? `minmax(${rem}rem,${ZFS_NOTE_REM}rem)` : `${rem}rem`,
    narrow: `md:-mr-3 ${isOnPhone ? SECOND_LINE : 'max-md:hidden'}`,
    cell: (row, nowMs) => figureCell(row, figure, nowMs),
  };
}

export const INSTANCE_COLUMN_DEFS: Readonly<Record<InstanceColumn, TableColumn<InstanceRow>>> = {
  name: {
    label: 'Name',
    track: 'minmax(9rem,1.2fr)',
    narrow: 'max-md:flex-1 max-md:leading-6',
    nameOf: qualifiedName,
    nameSpareRem: 6,
    cell: (instance) => (
      <>
        <InstanceLink instance={instance} label={qualifiedName(instance)} />
        {instance.type === 'virtual-machine' && (
          <span aria-hidden="true" className="font-normal text-faint after:content-['_VM']" />
        )}
        {instance.watched === false && (
          <span
            aria-hidden="true"
            title="Not watched"
            className="font-normal text-faint after:content-['_not_watched'] max-md:hidden"
          />
        )}
      </>
    ),
  },
  member: {
    label: 'Member',
    track: 'minmax(5rem,.8fr)',
    narrow: SECOND_LINE,
    nameOf: ({ location }) => location,
    nameSpareRem: 1,
    cell: ({ location }) => (location === '' ? EMPTY : <MemberLink name={location} />),
  },
  project: {
    label: 'Project',
    track: 'minmax(4rem,.6fr)',
    narrow: SECOND_LINE,
    nameOf: ({ project }) => project,
    cell: ({ project }) => textCell(project),
  },
  type: { label: 'Type', track: '6.5rem', cell: (instance) => textCell(kindOf(instance)) },
  status: {
    label: 'Status',
    // It reserves room for a last known status, so that a fault moves no column.
    track: 'minmax(17rem,1.7fr)',
    spareRem: 2,
    // The status goes on the first line and its details on the second.
    narrow: 'max-md:contents',
    cell: (instance, nowMs) => <Status instance={instance} nowMs={nowMs} />,
  },
  address: {
    label: 'Address',
    track: 'minmax(6.5rem,.7fr)',
    cell: (instance, nowMs) => <Addresses instance={instance} nowMs={nowMs} />,
  },
  cpu: {
    label: 'CPU',
    track: '3.25rem',
    cell: (row, nowMs) => usageCell(row, 'cpu', nowMs),
  },
  memory: {
    label: 'Memory',
    track: '4.5rem',
    narrow: SECOND_LINE,
    cell: (row, nowMs) => usageCell(row, 'memory', nowMs),
  },
  ...byFigure((figure) => figureColumn(figure)),
  history: {
    label: 'Last 30 days',
    track: 'minmax(7.5rem,11.5rem)',
    sortable: false,
    cell: (instance) => <InstanceStrip instance={instance} />,
  },
  started: {
    label: 'Last start',
    track: 'minmax(6.5rem,.5fr)',
    cell: (instance, nowMs) => <LastStart instance={instance} nowMs={nowMs} />,
  },
  created: {
    label: 'Created',
    track: 'minmax(6.5rem,.7fr)',
    cell: ({ createdAtMs }, nowMs) => ago(createdAtMs, nowMs),
  },
  snapshot: {
    label: 'Newest snapshot',
    track: 'minmax(8rem,.6fr)',
    cell: ({ newestSnapshot }, nowMs) =>
      newestSnapshot?.value === null ? 'none' : ago(newestSnapshot?.value.createdAtMs ?? null, nowMs),
  },
  copy: { label: 'Newest copy', track: 'minmax(9rem,.7fr)', cell: copyCell },
  image: { label: 'Image', track: 'minmax(12rem,1.4fr)', cell: ({ image = '' }) => textCell(image) },
  architecture: { label: 'Architecture', track: '6rem', cell: ({ architecture }) => textCell(architecture) },
  profiles: {
    label: 'Profiles',
    track: 'minmax(4rem,.6fr)',
    cell: ({ profiles }) => textCell(profiles.join(', ')),
  },
  description: {
    label: 'Description',
    track: 'minmax(5rem,1.2fr)',
    cell: (instance) => <Description instance={instance} />,
  },
};

const CHECKBOX_REM = 1.625;
const VM_REM = 1.5;

export type NameLayout = { hasUnwatched: boolean; hasCheckbox: boolean };

export const nameColumn = ({ hasUnwatched, hasCheckbox }: NameLayout): TableColumn<InstanceRow> => ({
  ...INSTANCE_COLUMN_DEFS.name,
  // Beside a long name, "not watched" is cut off before the last column is.
  ...(hasUnwatched && { track: 'minmax(15rem,1.7fr)' }),
  besideNameRem: VM_REM + (hasCheckbox ? CHECKBOX_REM : 0),
});

/** Adds why a row matches the filter. A wide row omits what one of its `columns` shows. */
export const statusColumn = (
  filterText: string,
  columns: readonly InstanceColumn[],
): TableColumn<InstanceRow> => ({
  ...INSTANCE_COLUMN_DEFS.status,
  cell: (row, nowMs) => (
    <Status instance={row} nowMs={nowMs}>
      {explainMatch(row, filterText).map(({ label, value, column }) => (
        <span
          key={`${label} ${value}`}
          className={`one-line text-sm text-soft max-md:order-6 ${column && columns.includes(column) ? 'md:hidden' : ''}`}
        >
          {label} <UntrustedText text={value} />
        </span>
      ))}
    </Status>
  ),
});

/** The stacked layout has no column headers, so a value gets a label there. */
const stackedLabel = (label: string): ReactNode => (
  <span aria-hidden="true" className="text-faint md:hidden">
    {`${label} `}
  </span>
);

/** Adds a column to the stacked layout, because it is chosen or orders the rows. */
export function shownOnPhone(
  column: InstanceColumn,
  label = INSTANCE_COLUMN_DEFS[column].label,
): TableColumn<InstanceRow> {
  const usual = INSTANCE_COLUMN_DEFS[column];
  if (usual.narrow !== undefined) return usual;
  // The CPU cell has its own label.
  if (column === 'cpu') return { ...usual, narrow: SECOND_LINE };
  return {
    ...usual,
    label,
    // The strip has no width of its own.
    narrow: column === 'history' ? `${SECOND_LINE} max-md:w-full` : SECOND_LINE,
    cell: (row, nowMs) => (
      <>
        {stackedLabel(label)}
        {usual.cell(row, nowMs)}
      </>
    ),
  };
}

function figureCell(row: InstanceRow, figure: FigureName, nowMs: number): ReactNode {
  if (isHiddenByZfs(row, figure))
    return (
      // In a crowded table, it takes two lines within the height of one.
      <span data-empty="" className="flex h-5 items-center text-xs/2.5 whitespace-normal text-faint">
        <span>
          not measured <span className="whitespace-nowrap">on ZFS</span>
        </span>
      </span>
    );
  if (figureOf(row, figure) === null) return EMPTY;
  return (
    <>
      {stackedLabel(USAGE_FIGURES[figure].label)}
      <LimitedValue row={row} figure={figure}>
        <FigureValue row={row} figure={figure} nowMs={nowMs} />
      </LimitedValue>
    </>
  );
}

const usageCell = (row: InstanceRow, metric: UsageMetric, nowMs: number): ReactNode =>
  row.usage === undefined || usageOf(row.usage, metric) === null ? (
    EMPTY
  ) : (
    <>
      {stackedLabel(INSTANCE_COLUMN_DEFS[metric].label)}
      <LimitedValue row={row} figure={metric}>
        <UsageValue usage={row.usage} metric={metric} nowMs={nowMs} />
      </LimitedValue>
    </>
  );

function copyCell(row: InstanceRow, nowMs: number): ReactNode {
  const copy = findNewestCopy(row);
  if (!copy) return copy === null ? 'none known' : <Unknown />;
  return (
    <>
      {ago(copy.atMs, nowMs)} <span className="text-soft">{copy.kind}</span>
    </>
  );
}

/** Addresses are normally read more often. Older ones show their age. */
const RECENT_ADDRESSES_MS = 15 * MINUTE_MS;

function Addresses({ instance, nowMs }: { instance: Instance; nowMs: number }) {
  const readAtMs = instance.currentAddresses?.observedAtMs ?? nowMs;
  return (
    <>
      {textCell(addressesOf(instance).join(', '))}
      {nowMs - readAtMs > RECENT_ADDRESSES_MS && (
        <span className="block text-sm text-faint">{ago(readAtMs, nowMs)}</span>
      )}
    </>
  );
}

type StatusProps = { instance: InstanceRow; nowMs: number; children?: ReactNode };

function Status({ instance, nowMs, children }: StatusProps) {
  const { reason, down, quiet, staysStopped } = instance;
  const { lastKnown, problem } =
    down || staysStopped ? { lastKnown: undefined, problem: undefined } : instance;
  return (
    <div className="flex flex-wrap items-center gap-x-2 max-md:contents">
      <InstanceStatus status={shownStatus(instance)} />
      {down && (
        <span className="block text-sm whitespace-normal text-soft max-md:order-6 max-md:ml-auto">
          {down.since && <ElapsedTime since={down.since} nowMs={Math.max(nowMs, down.since.atMs)} />}
          <UntrustedText prefix={down.since ? ', ' : ''} text={down.cause} />
        </span>
      )}
      {reason && !down && lastKnown === undefined && (
        <span className="block text-sm whitespace-normal text-soft empty:hidden max-md:order-6 max-md:ml-auto">
          <UntrustedText text={describeReason(reason, nowMs)} />
        </span>
      )}
      {lastKnown !== undefined && (
        <span className="block text-sm whitespace-normal text-soft max-md:order-6 max-md:ml-auto">
          <UntrustedText text={describeLastStatus(lastKnown.status)} />{' '}
          {!instance.isUndated && ago(lastKnown.atMs, nowMs)}
        </span>
      )}
      {(problem ?? quiet) !== undefined && (
        <div className="max-md:order-6 max-md:ml-auto">
          <ProblemMark problem={problem} quiet={quiet} />
        </div>
      )}
      <LimitMark row={instance} />
      {children}
    </div>
  );
}

const textCell = (text: string): ReactNode => (text === '' ? <Unknown /> : <UntrustedText text={text} />);

/** `nowMs` can lag by a few seconds, so it is clamped to avoid showing a time in the future. */
const ago = (atMs: number | null, nowMs: number): ReactNode =>
  atMs === null ? <Unknown /> : <RelativeTime atMs={atMs} nowMs={Math.max(nowMs, atMs)} focusable={false} />;

/** Shows when the instance last started. The time is dimmed if the instance is no longer running. */
function LastStart({ instance, nowMs }: { instance: Instance; nowMs: number }) {
  // For an instance on an offline member, LXD reports neither the creation time nor the last start time.
  if (instance.lastUsedAtMs === null) {
    return instance.createdAtMs === null ? <Unknown /> : <span className="text-faint">never</span>;
  }
  return (
    <span className={isUp(instance) ? '' : 'text-faint'}>
      <span className="sr-only">{isUp(instance) ? 'up, started ' : 'last started '}</span>
      {ago(instance.lastUsedAtMs, nowMs)}
    </span>
  );
}

function Description({ instance: { description, ephemeral, stateful } }: { instance: Instance }) {
  const marks = [ephemeral && 'ephemeral', stateful && 'with saved state'].filter((mark) => mark !== false);
  if (marks.length === 0) return textCell(description);
  return (
    <>
      <span className="text-soft">{marks.join(', ')}</span>
      <UntrustedText prefix=" · " text={description} />
    </>
  );
}

/** A short label for each open problem. It is gray if the problem does not affect the cluster status. */
function ProblemMark({ problem, quiet = [] }: Pick<InstanceRow, 'problem' | 'quiet'>) {
  const marks = new Map(problem && [[PROBLEM_LABELS[problem.kind], problem.watched]]);
  for (const { code, level } of quiet) marks.set(KINDS[code].label, level !== 'notice');
  return [...marks].map(([label, watched]) => (
    <span
      key={label}
      className={`flex items-center gap-2 text-sm ${watched ? 'font-semibold' : 'text-soft'}`}
    >
      <StatusShape shape="attention" past={!watched} className="size-3" />
      <span className="first-letter:uppercase">{label}</span>
    </span>
  ));
}
