import type { ReactNode } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { describeReason } from '~domain/instances/instance-reason.ts';
import { addressesOf } from '~domain/instances/instance.ts';
import { KINDS } from '~domain/problems/registry.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceProblemKind } from '~wire/instance-problem.ts';
import type { Instance } from '~wire/instance.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import type { TableColumn } from '#web/ui/TableRow.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Unknown } from '../FactList.tsx';
import { MemberLink } from '../MemberLink.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { RelativeTime } from '../time/RelativeTime.tsx';
import { ElapsedTime } from '../time/Timestamp.tsx';
import { type InstanceRow, describeLastStatus, isUp, kindOf, shownStatus } from './instance-rows.ts';
import { InstanceLink } from './InstanceLink.tsx';
import { InstanceStatus } from './InstanceStatus.tsx';
import { InstanceStrip } from './InstanceStrip.tsx';
import { UsageValue, usageOf } from './UsageValue.tsx';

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
    spareRem: 9,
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
    cell: ({ usage }, nowMs) => <UsageValue usage={usage} metric="cpu" nowMs={nowMs} />,
  },
  memory: {
    label: 'Memory',
    track: '4.5rem',
    narrow: SECOND_LINE,
    cell: ({ usage }, nowMs) => memoryCell(usage, nowMs),
  },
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

/** The stacked layout has no column headers, so the value gets a label there. */
const memoryCell = (usage: InstanceRow['usage'], nowMs: number): ReactNode =>
  usage === undefined || usageOf(usage, 'memory') === null ? (
    EMPTY
  ) : (
    <>
      <span aria-hidden="true" className="text-faint md:hidden">
        {'Memory '}
      </span>
      <UsageValue usage={usage} metric="memory" nowMs={nowMs} />
    </>
  );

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

function Status({ instance, nowMs }: { instance: InstanceRow; nowMs: number }) {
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
