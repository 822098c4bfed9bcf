import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { DAY_MS } from '~domain/time.ts';
import { worstLook } from '~domain/verdict/look.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { useIsLoading } from '#web/core/api/loading.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useClusters } from '#web/core/pages/fleet/useClusters.ts';
import { useAt } from '#web/core/url/at.tsx';
import { useFleetFilter } from '#web/core/url/fleet.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { incidentTotalsQuery } from '../api/incident-totals.ts';
import { boundsOf } from '../timeline/bounds.ts';
import { PeriodTools } from '../timeline/toolbar/PeriodTools.tsx';
import { type Period, type Range, useTimelineView } from '../url/period.ts';
import { ChangeLog, hasFilter } from './ChangeLog.tsx';
import { ClusterTotalsTable } from './ClusterTotalsTable.tsx';
import { RepeatedSubjectsPanel } from './RepeatedSubjectsPanel.tsx';
import { countAllIncidents, describeTotals, firstDataOf } from './totals.ts';

const DEFAULT_PERIOD: Period = { kind: 'last', range: '30d' };
/** Stays within the default retention period and the longest range that the API accepts. */
const MAX_RANGE_MS = 399 * DAY_MS;

const RANGE_PHRASES: Readonly<Record<Range, string>> = {
  '15m': 'in the last 15 minutes',
  '1h': 'in the last hour',
  '6h': 'in the last 6 hours',
  '24h': 'in the last 24 hours',
  '7d': 'in the last 7 days',
  '30d': 'in the last 30 days',
  all: 'in the recorded history',
};

/** While `isHeld`, returns the time at which it became true. */
function useHeldTime(nowMs: number, isHeld: boolean): number {
  const [heldMs, setHeldMs] = useState<number | null>(null);
  if (isHeld !== (heldMs !== null)) setHeldMs(isHeld ? nowMs : null);
  return heldMs ?? nowMs;
}

/** Sums up the incidents of all clusters up to the selected time. */
export function FleetTimelinePage() {
  const at = useAt();
  const nowMs = useNow();
  // Always use the current cluster names and labels, even in a historical view.
  const { clusters, proxyLost } = useClusters('live');
  useLevelTitle(worstLook(clusters) ?? 'unknown', 'Timeline', 'All clusters');
  const view = useTimelineView(DEFAULT_PERIOD);
  const { period } = view;
  const rolling = period.kind === 'last' && at === 'live' ? period.range : null;
  const isLoading = useIsLoading();
  // A range that kept moving would cancel a slow request, or replace the last totals with an error without a connection.
  const endMs = useHeldTime(nowMs, rolling !== null && (isLoading || proxyLost));
  const extent = { firstMs: endMs - MAX_RANGE_MS, nowMs: endMs };
  const bounds = boundsOf(period, extent);
  const revision = clusters
    .flatMap(({ incident }) => incident?.id ?? [])
    .toSorted()
    .join();
  const scope = { cluster: null, bounds, isRolling: rolling !== null, revision };
  const { data: totals, error, refetch } = useQuery(incidentTotalsQuery(scope));
  // A link with a filter is meant for the log. A filter that is chosen later does not move it.
  const [isLogFirst] = useState(hasFilter(useFleetFilter()[0]));
  // The whole history begins with the first data of any cluster.
  const firstMs = totals && period.kind === 'last' && period.range === 'all' ? firstDataOf(totals) : null;
  const counted = totals && { fromMs: firstMs ?? totals.fromMs, toMs: totals.toMs };
  const names = new Map(clusters.map(({ key, name }) => [key, name]));
  const isFresh = !proxyLost && error === null;
  const isCurrent = rolling !== null && isFresh;
  const log = (
    <ChangeLog clusters={clusters} view={view} bounds={bounds} isRolling={rolling !== null} nowMs={nowMs} />
  );
  return (
    <main className="flex flex-col gap-3 px-3 py-4 md:px-6">
      <header className="flex flex-wrap items-center gap-x-6 gap-y-2">
        <div className="min-w-0 grow basis-80">
          <h1 className="inline text-sm text-soft">Timeline</h1>
          <span className="text-sm text-soft">
            {' · '}
            <Timestamp atMs={firstMs ?? bounds.fromMs} nowMs={nowMs} /> to{' '}
            {isCurrent ? (
              'now'
            ) : (
              <Timestamp atMs={(counted ?? bounds).toMs} fromMs={firstMs ?? bounds.fromMs} nowMs={nowMs} />
            )}
          </span>
          <p className="text-verdict font-medium tracking-[-0.012em]">
            {totals ? countAllIncidents(totals) : 'Incidents'} {isLogFirst && 'across all clusters '}
            {isCurrent ? RANGE_PHRASES[rolling] : 'in this range'}
          </p>
          <p className="min-h-6 text-soft md:text-lg">
            {totals &&
              counted &&
              keepUnits(
                describeTotals(totals, counted, isFresh, rolling === null && totals.toMs >= bounds.toMs),
              )}
          </p>
        </div>
        {/* "All" is displayed from the first data on, so zooming starts from that range. */}
        <PeriodTools
          view={view}
          bounds={{ ...bounds, fromMs: firstMs ?? bounds.fromMs }}
          extent={{ ...extent, firstMs: firstMs ?? extent.firstMs }}
        />
      </header>
      {isLogFirst && log}
      <Panel title="Clusters">
        {totals && counted && (
          <ClusterTotalsTable totals={totals} bounds={counted} rolling={rolling} names={names} />
        )}
        {error !== null && (
          <EmptyState
            title={`Could not ${totals ? 'update' : 'load'} the incidents`}
            action={<Button onClick={() => void refetch()}>Retry</Button>}
          >
            {error.message}
          </EmptyState>
        )}
        {error === null && totals === undefined && (
          <p data-awaited role="status" className="px-5 py-4 text-soft">
            Loading…
          </p>
        )}
      </Panel>
      {error === null && <RepeatedSubjectsPanel scope={scope} names={names} />}
      {!isLogFirst && log}
    </main>
  );
}
