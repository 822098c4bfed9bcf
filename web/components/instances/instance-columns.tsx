import type { ReactNode } from 'react';
import type { Instance } from '~wire/instance.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import type { TableColumn } from '../../ui/TableRow.tsx';
import type { InstanceColumn } from '../../url/instances.ts';
import { Unknown } from '../FactList.tsx';
import { InstanceLink } from '../InstanceLink.tsx';
import { MemberLink } from '../MemberLink.tsx';
import { RelativeTime } from '../RelativeTime.tsx';
import { Timestamp } from '../Timestamp.tsx';
import { ProblemMark } from './ProblemMark.tsx';
import { UsageValue } from './UsageValue.tsx';
import { InstanceStatus } from './InstanceStatus.tsx';
import { type InstanceRow, isUp, kindOf } from './instance-rows.ts';

export const INSTANCE_COLUMN_DEFS: Readonly<Record<InstanceColumn, TableColumn<InstanceRow>>> = {
  name: {
    label: 'Name',
    track: 'minmax(8rem,1.4fr)',
    narrow: 'max-md:col-span-4',
    cell: (instance) => <InstanceLink instance={instance} label={instance.name} />,
  },
  member: {
    label: 'Member',
    track: 'minmax(5rem,.8fr)',
    narrow: 'max-md:order-4 max-md:col-span-3',
    cell: ({ location }) => (location === '' ? <Unknown /> : <MemberLink name={location} />),
  },
  project: {
    label: 'Project',
    track: 'minmax(4rem,.6fr)',
    narrow: 'max-md:order-1 max-md:col-span-2 max-md:text-right',
    cell: ({ project }) => textCell(project),
  },
  type: { label: 'Type', track: '6.5rem', cell: (instance) => textCell(kindOf(instance)) },
  status: {
    label: 'Status',
    track: '6.5rem',
    narrow: 'max-md:order-2 max-md:col-span-3',
    cell: (instance, nowMs) => <Status instance={instance} nowMs={nowMs} />,
  },
  address: {
    label: 'Address',
    track: 'minmax(6.5rem,.7fr)',
    narrow: 'max-md:order-5 max-md:col-span-3',
    cell: ({ addresses = [] }) => textCell(addresses.join(', ')),
  },
  cpu: {
    label: 'CPU',
    track: '3.25rem',
    narrow: 'max-md:order-6 max-md:col-span-3',
    cell: ({ usage }, nowMs) => usageCell(usage, 'cpu', nowMs),
  },
  memory: {
    label: 'Memory',
    track: '4.5rem',
    narrow: 'max-md:order-7 max-md:col-span-3',
    cell: ({ usage }, nowMs) => usageCell(usage, 'memory', nowMs),
  },
  started: {
    label: 'Last start',
    track: 'minmax(6.5rem,.7fr)',
    narrow: 'max-md:order-3 max-md:col-span-3',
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
const usageCell = (usage: InstanceRow['usage'], metric: 'cpu' | 'memory', nowMs: number): ReactNode => (
  <>
    <span aria-hidden="true" className="text-faint md:hidden">
      {metric === 'cpu' ? 'CPU ' : 'Memory '}
    </span>
    <UsageValue usage={usage} metric={metric} nowMs={nowMs} />
  </>
);

function Status({
  instance: { status, lastKnown, problem },
  nowMs,
}: {
  instance: InstanceRow;
  nowMs: number;
}) {
  return (
    <>
      <InstanceStatus status={status} />
      {lastKnown !== undefined && (
        <span className="block text-sm whitespace-normal text-soft">
          <UntrustedText text={lastKnown.status} /> at{' '}
          <Timestamp atMs={lastKnown.atMs} nowMs={Math.max(nowMs, lastKnown.atMs)} />
        </span>
      )}
      {problem !== undefined && <ProblemMark problem={problem} />}
    </>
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
      <span className="md:sr-only">{isUp(instance) ? 'up, started ' : 'last started '}</span>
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
