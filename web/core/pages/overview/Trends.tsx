import { type ReactNode, lazy } from 'react';
import { share } from '~domain/resources/usage.ts';
import { describeTrendPeriod, fittingRange } from '~domain/trend-ranges.ts';
import { TrendCard } from '#web/core/components/charts/TrendCard.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { isInAccessNotice } from '#web/lib/access/access-topics.ts';
import { formatBytes, formatCount, formatCpuCount, formatShare } from '#web/lib/text/units.ts';
import { Suspense } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type ClusterTotals, describeMissing, totalsOf } from './totals.ts';
import type { TrendLineProps } from './TrendLine.tsx';

const TrendLine = lazy(async () => ({ default: (await import('./TrendLine.tsx')).TrendLine }));
const AccessNotice = lazy(async () => ({ default: (await import('./AccessNotice.tsx')).AccessNotice }));

/** Four cluster-wide figures and their recent history. A figure that excludes members says how many it covers. */
export function Trends({ board }: { board: ClusterDashboard }) {
  const { view, nowMs } = board;
  const { snapshot } = view;
  const { cluster, members, rings: slowPolls } = snapshot;
  const { load, memory, pool, instances } = totalsOf(snapshot, nowMs);
  const range = fittingRange(snapshot.recording.firstMs, nowMs);
  const { firstMs } = snapshot.recording;
  const usagePath = usePaths().usage(cluster.key);
  const card = (label: string, trend: TrendLineProps['trend'], figure: Figure | null): ReactNode => (
    <TrendCard
      period={describeTrendPeriod(firstMs, nowMs)}
      label={
        <span>
          {trend === 'load' || trend === 'memory' ? (
            <TextLink
              to={usagePath}
              look={figure && figure.of !== members.length ? 'inline' : 'standalone'}
              aria-label={`${label}: usage by instance`}
            >
              {label}
            </TextLink>
          ) : (
            label
          )}
          {figure !== null &&
            figure.of !== members.length &&
            `, ${formatCount(figure.of)} of ${formatCount(members.length)} members`}
        </span>
      }
      value={figure?.text}
      detail={
        figure?.detail ??
        (trend === 'load' && slowPolls.state.status === 'unsupported' ? 'not reported' : 'no data')
      }
    >
      <Suspense>
        <TrendLine
          cluster={cluster.key}
          trend={trend}
          range={range}
          firstMs={firstMs}
          current={figure?.value ?? null}
          nowMs={nowMs}
        />
      </Suspense>
    </TrendCard>
  );
  return (
    <section aria-label="Totals and trends">
      <dl className="grid grid-cols-2 gap-3 md:grid-cols-4">
        {card('Load', 'load', load && shareFigure(load, `of ${formatCpuCount(load.total)}`))}
        {card(
          'Memory',
          'memory',
          memory && shareFigure(memory, `${formatBytes(memory.total - memory.used)} available`),
        )}
        {card('Fullest pool', 'fullestPool', pool && shareFigure(pool, <PoolName pool={pool} />))}
        {isInAccessNotice('instances', slowPolls.instances) ? (
          <TrendCard label="Instances running">
            <Suspense>
              <AccessNotice snapshot={snapshot} />
            </Suspense>
          </TrendCard>
        ) : (
          card(
            'Instances running',
            'runningInstances',
            instances && instancesFigure(instances, describeMissing(members, board)),
          )
        )}
      </dl>
    </section>
  );
}

/** `of` is the number of members that it covers. */
type Figure = { value: number; text: string; detail: ReactNode; of: number };

function shareFigure({ used, total, of }: NonNullable<ClusterTotals['load']>, detail: ReactNode): Figure {
  const value = share(used, total);
  return { value, text: formatShare(value), detail, of };
}

function instancesFigure(
  { running, total, of }: NonNullable<ClusterTotals['instances']>,
  missing: string,
): Figure {
  const detail = `of ${formatCount(total)}${missing && `, ${missing}`}`;
  return { value: running, text: formatCount(running), detail, of };
}

const PoolName = ({ pool }: { pool: NonNullable<ClusterTotals['pool']> }) => (
  <>
    <UntrustedText text={pool.name} />
    <UntrustedText prefix=" on " text={pool.member} />
    {pool.hasReplicas && ', counting replicas'}
  </>
);
