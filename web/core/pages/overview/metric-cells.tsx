/** Metric cells for the members table. Each shows the latest value, or a dash if it is unknown. */

import { type ReactNode, lazy } from 'react';
import { totalInstances } from '~domain/instances/instance.ts';
import { type Freshness, describeAge, freshnessOf, isInstanceListCurrent } from '~domain/members/readings.ts';
import { countsReplicas, findInstancePool, freeBytesOf, poolSpacesOf } from '~domain/resources/pools.ts';
import { isNearlyFull, memoryLimits, poolLimits } from '~domain/resources/thresholds.ts';
import { loadPerThread, share } from '~domain/resources/usage.ts';
import { DAY_MS, HOUR_MS } from '~domain/time.ts';
import type { InstanceCounts } from '~wire/member-metrics.ts';
import type { UsageLimits } from '~wire/thresholds.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { ReadingAge } from '#web/core/components/time/ReadingAge.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import type { Column } from '#web/core/url/overview.ts';
import {
  describeLoadAverages,
  formatBytes,
  formatMemberLoad,
  formatShare,
  formatUptime,
} from '#web/lib/text/units.ts';
import { Meter } from '#web/ui/Meter.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { MemberRow, RowAge } from './member-rows.ts';
import { describeMissing } from './totals.ts';

const MemberInstances = lazy(async () => ({
  default: (await import('./MemberInstances.tsx')).MemberInstances,
}));

type MetricCellProps = {
  reading: Freshness;
  /** The row's one age, and this cell's column. */
  shared?: [age: RowAge | null, column: Column];
  nowMs: number;
  /** Tooltip with more detail. */
  title?: string;
  /** The share that a bar shows before the figure, from 0 to 1. */
  bar?: number | undefined;
  children: ReactNode;
};

function MetricCell({ reading, shared, nowMs, title, bar, children }: MetricCellProps) {
  const [age, column] = shared ?? [];
  return (
    <span title={title} className={`md:block ${reading.isCurrent ? '' : 'reading-old'}`}>
      <span className={`flex items-center gap-x-2 max-md:inline-flex ${age ? 'with-row-age' : ''}`}>
        {/* The row's age takes the room of the bars, because a second line would lift the figures off the baseline. */}
        {bar !== undefined && !age && <Meter share={bar} className={BAR} />}
        {children}
        {/* Screen readers get the age of each figure instead. */}
        {age && age.column === column && (
          <span
            aria-hidden="true"
            title={`The oldest figure in this row: ${describeAge(age.reading, nowMs)}`}
            className="-ml-1 text-xs whitespace-nowrap opacity-100!"
          >
            {` ${describeShortAge(age.reading, nowMs)}`}
          </span>
        )}
      </span>
      <ReadingAge of={reading} nowMs={nowMs} className={age ? 'sr-only' : 'md:block'} />
    </span>
  );
}

/** Keeps only the largest unit, because two do not fit beside a figure. */
function describeShortAge(reading: Freshness, nowMs: number): string {
  const ageMs = reading.atMs === null ? 0 : nowMs - reading.atMs;
  const unitMs = [DAY_MS, HOUR_MS].find((each) => ageMs >= each);
  return describeAge(reading, unitMs === undefined ? nowMs : nowMs - (ageMs % unitMs));
}

const unknown = <span className="reading-missing text-faint">–</span>;

/** Bars are hidden on narrow screens to save space. */
const BAR = 'w-8 xl:w-10 max-md:hidden [&>span]:bg-soft';

export function loadCell(row: MemberRow, nowMs: number): ReactNode {
  const { vitals } = row.member;
  const { cpuThreads } = vitals;
  const { load } = row.readings;
  if (load === null) return unknown;
  const perThread = loadPerThread(vitals);
  const title = describeLoadAverages(load.value, cpuThreads);
  return (
    <MetricCell reading={load} nowMs={nowMs} title={title} bar={perThread ?? undefined}>
      <span
        className={
          load.isCurrent && perThread !== null && perThread > 1 ? 'font-semibold text-attention' : undefined
        }
      >
        {formatMemberLoad(load.value[0], cpuThreads)}
      </span>
    </MetricCell>
  );
}

export function memoryCell(
  { member, snapshot, readings: { memory }, age }: MemberRow,
  nowMs: number,
): ReactNode {
  if (memory === null) {
    const freeBytes = member.vitals.memory?.freeBytes ?? null;
    if (freeBytes === null) return unknown;
    return (
      <MetricCell
        reading={freshnessOf(member, snapshot, nowMs, 'state', member.vitals.stateAtMs)}
        shared={[age, 'memory']}
        nowMs={nowMs}
      >
        {formatBytes(freeBytes)} free
      </MetricCell>
    );
  }
  const { usedBytes, totalBytes } = memory.value;
  const used = share(usedBytes, totalBytes);
  const title = `${formatBytes(usedBytes)} of ${formatBytes(totalBytes)} used`;
  return (
    <MetricCell reading={memory} shared={[age, 'memory']} nowMs={nowMs} title={title} bar={used}>
      <Share used={used} limits={memoryLimits(snapshot)} />
    </MetricCell>
  );
}

/** Shows a usage percentage, with a warning icon if the resource is nearly full. */
function Share({ used, limits }: { used: number; limits: UsageLimits }) {
  if (!isNearlyFull(used, limits)) return <span className="shrink-0">{formatShare(used)}</span>;
  return (
    <span className="flex shrink-0 items-center gap-1 font-semibold">
      {formatShare(used)}
      <StatusShape shape="attention" className="size-3" />
      <span className="sr-only">nearly full</span>
    </span>
  );
}

export function storageCell(row: MemberRow, nowMs: number): ReactNode {
  const reading = row.readings.pool;
  if (reading === null) return unknown;
  const pool = reading.value;
  const used = share(pool.usedBytes, pool.totalBytes);
  const replicas = countsReplicas(row.snapshot, pool.name) ? ', counting replicas' : '';
  const title = `${pool.name}: ${formatBytes(pool.usedBytes)} of ${formatBytes(pool.totalBytes)} used${replicas}`;
  return (
    <MetricCell reading={reading} shared={[row.age, 'storage']} nowMs={nowMs} title={title} bar={used}>
      <Share used={used} limits={poolLimits(row.snapshot, pool.name)} />
    </MetricCell>
  );
}

export function availableCell({ readings: { memory } }: MemberRow, nowMs: number): ReactNode {
  if (memory === null) return unknown;
  return (
    <MetricCell reading={memory} nowMs={nowMs} title={`of ${formatBytes(memory.value.totalBytes)}`}>
      {formatBytes(memory.value.availableBytes)}
    </MetricCell>
  );
}

export function committedCell({ member, readings: { memory } }: MemberRow, nowMs: number): ReactNode {
  const bytes = member.vitals.memory?.committedBytes;
  if (memory === null || bytes === undefined) return unknown;
  const title = 'The limits of the running instances, and the usage of those without a limit';
  return (
    <MetricCell reading={memory} nowMs={nowMs} title={title}>
      {formatBytes(bytes)}{' '}
      <span className="text-faint">{formatShare(share(bytes, memory.value.totalBytes))}</span>
    </MetricCell>
  );
}

/** Names the pool if the member has several. All are read together, so they have the same age. */
export function poolFreeCell({ member, snapshot, readings }: MemberRow, nowMs: number): ReactNode {
  const pool = findInstancePool(member.vitals, snapshot.pools);
  if (pool === null || readings.pool === null) return unknown;
  const all = poolSpacesOf(member.vitals).map(
    (each) => `${each.name}: ${formatBytes(freeBytesOf(each))} free`,
  );
  return (
    <MetricCell reading={readings.pool} nowMs={nowMs} title={all.join(', ')}>
      {formatBytes(freeBytesOf(pool))}{' '}
      {all.length > 1 && <UntrustedText text={pool.name} className="one-line text-faint" />}
    </MetricCell>
  );
}

/** Shows the counts until the names have loaded, and if they cannot be loaded. */
export function instancesCell(row: MemberRow, nowMs: number): ReactNode {
  const { instances: counts } = row.member.vitals;
  if (counts === null) return unknown;
  if (totalInstances(counts) === 0 && isInstanceListCurrent(row.snapshot, nowMs))
    return <span className="text-faint">No instances</span>;
  const fallback = countsCell(row, counts, nowMs);
  if (!row.namesInstances) return fallback;
  return (
    <Suspense fallback={fallback}>
      <MemberInstances row={row} nowMs={nowMs} fallback={fallback} />
    </Suspense>
  );
}

function UnreadCounts({ row }: { row: MemberRow }) {
  const missing = describeMissing([row.member], useDashboard(row.snapshot.cluster.key));
  return <span className="text-soft">{missing || `${row.member.vitals.instances?.unknown} stopped`}</span>;
}

function countsCell(row: MemberRow, counts: InstanceCounts, nowMs: number): ReactNode {
  if (counts.unknown) return <UnreadCounts row={row} />;
  const poll = row.snapshot.rings.instances;
  const { isCurrent, atMs } = freshnessOf(row.member, row.snapshot, nowMs, 'instances', poll.observedAtMs);
  return (
    <MetricCell
      reading={{ isCurrent: isCurrent && isInstanceListCurrent(row.snapshot, nowMs), atMs }}
      shared={[row.age, 'instances']}
      nowMs={nowMs}
      title={describeCounts(counts)}
    >
      {totalInstances(counts) === 0 ? (
        'No instances'
      ) : (
        <span>
          {counts.running} <span className="text-faint">of {totalInstances(counts)} running</span>
        </span>
      )}
      {counts.error > 0 && (
        <span className="flex items-center gap-1 font-semibold">
          <StatusShape shape="offline" className="size-3" />
          {counts.error}
          <span className="sr-only">in error</span>
        </span>
      )}
    </MetricCell>
  );
}

function describeCounts(counts: InstanceCounts): string {
  const { running, stopped, frozen, error, other, containers, virtualMachines } = counts;
  const statuses = [
    [running, 'running'],
    [stopped, 'stopped'],
    [frozen, 'frozen'],
    [error, 'in error'],
    [other, 'in another state'],
  ] as const;
  const parts = statuses.flatMap(([count, label]) => (count === 0 ? [] : [`${count} ${label}`]));
  const kinds = `${containers} containers, ${virtualMachines} virtual machines`;
  return parts.length === 0 ? 'no instances' : `${parts.join(', ')}; ${kinds}`;
}

export function uptimeCell({ readings: { uptimeS } }: MemberRow, nowMs: number): ReactNode {
  if (uptimeS === null) return unknown;
  return (
    <MetricCell reading={uptimeS} nowMs={nowMs}>
      {formatUptime(uptimeS.value)}
    </MetricCell>
  );
}
