import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { Terms } from '~domain/members/terms.ts';
import { REPLICAS_NOTE, countsReplicas } from '~domain/resources/pools.ts';
import { isNearlyFull, poolLimits } from '~domain/resources/thresholds.ts';
import { currentUnavailable } from '~domain/resources/unavailable.ts';
import { share } from '~domain/resources/usage.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { MemberDetail, MemberPool } from '~wire/detail.ts';
import type { PoolTotal } from '~wire/snapshot.ts';
import type { UsageLimits } from '~wire/thresholds.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { RangeLoading } from '#web/core/components/charts/RangeLoading.tsx';
import { useTimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { Unknown } from '#web/core/components/FactList.tsx';
import { UnsizedPoolsNote } from '#web/core/components/instances/UnsizedPoolsNote.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { formatBytes, formatCount, formatShare } from '#web/lib/text/units.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { LastKnownNote, useFreshness } from '../last-known.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { UsageBar } from '../UsageBar.tsx';
import { POOL_NOTE, PoolSpace } from './PoolSpace.tsx';
import { useStorageHistory } from './useStorageHistory.ts';

export function PoolPanel({ query }: { query: UseQueryResult<MemberDetail> }) {
  const { cluster, member, at, view, nowMs } = useMember();
  const { part, value } = query.data?.pools ?? { part: undefined, value: null };
  const { observedAtMs } = part ?? { observedAtMs: null };
  const { isCurrent } = useFreshness('pools', observedAtMs);
  const totals = new Map(view.snapshot.pools.map((pool) => [pool.name, pool]));
  const { timesMs, stepMs, pools, range, error, isPending, isPreviousRange } = useStorageHistory();
  const cursor = useTimeCursor(timesMs, stepMs, nowMs);
  const unsizedPools = useQuery(usageQuery(cluster, member.server_name, at)).data?.unsizedPools;
  // The note names all such pools, so only the first one shows it.
  const firstUnsized = value?.find(({ name }) => unsizedPools?.some((each) => each.name === name));
  return (
    <Panel title="Storage pools" count={value === null ? '' : formatCount(value.length)}>
      <LastKnownNote poll="pools" atMs={observedAtMs} />
      <MemberQueryNote query={query} part={part} topic="pools" />
      {value !== null && value.length === 0 && <p className="px-5 py-3 text-soft">No storage pools.</p>}
      {value !== null && value.length > 0 && (
        <RangeLoading isLoading={isPreviousRange}>
          <ul>
            {value.map((pool) => {
              const history = pools.find(({ name }) => name === pool.name);
              const note = pool === firstUnsized && (
                <UnsizedPoolsNote pools={unsizedPools} className={POOL_NOTE} />
              );
              return (
                <li key={pool.name} className="border-t border-line first:border-t-0">
                  <Pool pool={pool} total={totals.get(pool.name)} isStale={!isCurrent} />
                  {isPending && (
                    <p data-awaited className={`${POOL_NOTE} h-53`}>
                      Loading…
                    </p>
                  )}
                  {history && <PoolSpace pool={history} {...{ timesMs, range, cursor }} unsizedNote={note} />}
                </li>
              );
            })}
          </ul>
        </RangeLoading>
      )}
      {error !== null && value !== null && (
        <p className="border-t border-line px-5 py-2 text-sm text-soft">
          Failed to load the history: {error.message}
        </p>
      )}
      {isCurrent && part?.status === 'ok' && observedAtMs !== null && (
        <p className="border-t border-line px-5 py-2 text-sm text-faint">
          Updated at <Timestamp atMs={observedAtMs} nowMs={nowMs} />
        </p>
      )}
    </Panel>
  );
}

type PoolProps = { pool: MemberPool; total: PoolTotal | undefined; isStale: boolean };

function Pool({ pool: { name, pool, remote, space, inodes, lastReadAtMs }, total, isStale }: PoolProps) {
  const { member, view, nowMs } = useMember();
  const terms = useTerms();
  const shared = remote ?? total?.remote ?? null;
  const limits = poolLimits(view.snapshot, name);
  const unavailable = member.unavailable?.find((each) => each.kind === 'pool' && each.name === name);
  const isCurrent = currentUnavailable(member, view.snapshot, nowMs).length > 0 && !unavailable?.stale;
  const isUnread = lastReadAtMs !== undefined;
  const listed = isUnread ? 'Cannot be read' : pool?.status;
  const status = unavailable ? `Unavailable${isCurrent ? '' : ' when last checked'}` : listed;
  return (
    <div className="grid gap-x-8 gap-y-2 bg-sunken px-5 py-3 md:grid-cols-[minmax(0,1.2fr)_minmax(0,1fr)_minmax(0,1fr)]">
      <div className="min-w-0">
        <h3 className="flex flex-wrap items-baseline gap-x-2.5 font-semibold">
          <UntrustedText text={name} />
          {pool !== null && (
            <span className="font-normal text-soft">
              <UntrustedText text={pool.driver} />
            </span>
          )}
          {status !== undefined && <PoolStatus status={status} />}
        </h3>
        {pool !== null && pool.description !== '' && (
          <p className="text-soft">
            <UntrustedText text={pool.description} />
          </p>
        )}
        <p className="text-sm text-faint">{describePoolScope(shared, total, terms)}</p>
        {countsReplicas(view.snapshot, name) && <p className="text-sm text-soft">{REPLICAS_NOTE}</p>}
        {isUnread && (
          <p className="text-sm text-soft">
            The figures are from {formatDuration(Math.max(0, nowMs - lastReadAtMs))} ago.
          </p>
        )}
      </div>
      <div className={`contents ${isStale || isUnread ? 'reading-old' : ''}`}>
        <Usage title="Space" limits={limits} usage={space} format={formatBytes} />
        <Usage title="Inodes" limits={limits} usage={inodes} format={formatCount} />
      </div>
    </div>
  );
}

/** Describes whether the pool is shared or local and, if local, its cluster-wide usage. */
function describePoolScope(shared: boolean | null, total: PoolTotal | undefined, terms: Terms): string {
  if (shared === null) return 'It is not known whether this pool is shared.';
  if (shared) return 'Shared remote storage. All members report the same usage.';
  if (total === undefined || total.members < 2) return `Local to this ${terms.member}.`;
  const all = `${formatBytes(total.usedBytes)} of ${formatBytes(total.totalBytes)}`;
  return `Local to this member. ${all} used across ${total.members} members.`;
}

/** Shows the pool status, with a warning icon for any status other than Created. */
function PoolStatus({ status }: { status: string }) {
  if (status === 'Created') return <span className="text-sm font-normal text-faint">{status}</span>;
  return (
    <span className="flex items-center gap-1.5 self-center text-sm">
      <StatusShape shape="attention" className="size-3" />
      <UntrustedText text={status} />
    </span>
  );
}

type UsageProps = {
  title: string;
  limits: UsageLimits;
  usage: MemberPool['space'];
  format(amount: number): string;
};

/** Shows usage as text and a bar. Drivers without inodes report a total of 0. */
function Usage({ title, limits, usage, format }: UsageProps) {
  const label = <span className="block text-sm text-faint">{title}</span>;
  if (usage === null || usage.total === 0) {
    return (
      <p>
        {label} <Unknown />
      </p>
    );
  }
  const used = share(usage.used, usage.total);
  return (
    <p>
      {label}
      <UsageBar share={used}>
        {isNearlyFull(used, limits) && <StatusShape shape="attention" className="mr-1.5 inline size-3" />}
        {format(usage.used)} of {format(usage.total)}, {formatShare(used)}
      </UsageBar>
    </p>
  );
}
