import { type ReactNode, lazy } from 'react';
import { share } from '~domain/resources/usage.ts';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { isInAccessNotice } from '../../../lib/access/access-topics.ts';
import { formatBytes, formatCount, formatShare } from '../../../lib/text/units.ts';
import { Suspense } from '../../../ui/Suspense.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import type { TrendLineProps } from './TrendLine.tsx';
import { type ClusterTotals, NO_TOTALS, totalsOf } from './totals.ts';
import { TREND_RANGES, fittingRange } from '~domain/trend-ranges.ts';

const TrendLine = lazy(async () => ({ default: (await import('./TrendLine.tsx')).TrendLine }));
const AccessNotice = lazy(async () => ({ default: (await import('./AccessNotice.tsx')).AccessNotice }));

/** Four cluster-wide figures and their recent history. A figure that excludes members says how many it covers. */
export function Trends({ board: { view, stale, nowMs } }: { board: ClusterDashboard }) {
  const { snapshot } = view;
  const { cluster, members, rings: slowPolls } = snapshot;
  const { load, memory, pool, instances } = stale ? NO_TOTALS : totalsOf(snapshot, nowMs);
  const range = fittingRange(snapshot.recording.firstMs, nowMs);
  const card = (label: string, trend: TrendLineProps['trend'], figure: Figure | null): ReactNode => (
    <Card
      period={TREND_RANGES[range].label}
      label={
        figure === null || figure.of === members.length
          ? label
          : `${label}, ${formatCount(figure.of)} of ${formatCount(members.length)} members`
      }
    >
      <dd className="line-clamp-3 text-soft">
        <span className="mr-0.5 text-xl font-semibold text-ink">{figure?.text ?? '–'}</span>{' '}
        {figure?.detail ??
          (trend === 'load' && slowPolls.state.status === 'unsupported' ? 'not reported' : 'no data')}
      </dd>
      <dd className="mt-auto h-12 pt-2">
        <Suspense>
          <TrendLine
            cluster={cluster.key}
            trend={trend}
            range={range}
            current={figure?.value ?? null}
            nowMs={nowMs}
          />
        </Suspense>
      </dd>
    </Card>
  );
  return (
    <section aria-label="Totals and trends">
      <dl className="grid grid-cols-2 gap-3 md:grid-cols-4">
        {card('Load', 'load', load && shareFigure(load, `of ${formatCount(load.total)} threads`))}
        {card(
          'Memory',
          'memory',
          memory && shareFigure(memory, `${formatBytes(memory.total - memory.used)} free`),
        )}
        {card('Fullest pool', 'fullestPool', pool && shareFigure(pool, <PoolName pool={pool} />))}
        {isInAccessNotice('instances', slowPolls.instances) ? (
          <Card label="Instances running">
            <Suspense>
              <AccessNotice snapshot={snapshot} />
            </Suspense>
          </Card>
        ) : (
          card('Instances running', 'runningInstances', instances && instancesFigure(instances))
        )}
      </dl>
    </section>
  );
}

const Card = ({ label, period, children }: { label: string; period?: string; children: ReactNode }) => (
  <div className="panel flex min-w-0 flex-col gap-0.5 rounded-md border border-line bg-surface px-5 py-3">
    <dt className="flex justify-between gap-2 text-faint">
      {label}
      {period && <span className="shrink-0 text-sm/5 max-sm:hidden">{period}</span>}
    </dt>
    {children}
  </div>
);

/** `of` is the number of members that it covers. */
type Figure = { value: number; text: string; detail: ReactNode; of: number };

function shareFigure({ used, total, of }: NonNullable<ClusterTotals['load']>, detail: ReactNode): Figure {
  const value = share(used, total);
  return { value, text: formatShare(value), detail, of };
}

function instancesFigure({ running, unknown, total, of }: NonNullable<ClusterTotals['instances']>): Figure {
  const detail = `of ${formatCount(total)}${unknown > 0 ? `, ${formatCount(unknown)} unknown` : ''}`;
  return { value: running, text: formatCount(running), detail, of };
}

const PoolName = ({ pool }: { pool: NonNullable<ClusterTotals['pool']> }) => (
  <>
    <UntrustedText text={pool.name} />
    <UntrustedText prefix=" on " text={pool.member} />
  </>
);
