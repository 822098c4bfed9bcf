import { type ReactNode, useRef } from 'react';
import { useParams } from 'react-router';
import { DAY_MS, MAX_RANGE_MS } from '~domain/time.ts';
import { worstLook } from '~domain/verdict/look.ts';
import type { ActivityRow } from '~wire/activity.ts';
import { type ActivityRange, useActivity } from '#web/core/api/activity.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { ActivityRows, describeMembers, describePlace } from '#web/core/components/activity/ActivityRows.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { ParamLinks } from '#web/core/components/ParamLinks.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useClusters } from '#web/core/pages/fleet/useClusters.ts';
import { ACTIVITY_FILTER, NO_FILTER } from '#web/core/url/activity.ts';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { useParam } from '#web/core/url/param.ts';
import { boundsOf } from '#web/features/review/timeline/bounds.ts';
import { lastMonth } from '#web/features/review/timeline/review/days.ts';
import { CustomRange } from '#web/features/review/timeline/toolbar/CustomRange.tsx';
import { type Period, periodParam } from '#web/features/review/url/period.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { ActivityExport } from './ActivityExport.tsx';
import { ActivityFilters } from './ActivityFilters.tsx';

const PERIOD = periodParam({ kind: 'last', range: '7d' });
const PRESETS = [
  { value: { kind: 'last', range: '24h' }, text: '24 h', title: 'Last 24 hours' },
  { value: { kind: 'last', range: '7d' }, text: '7 d', title: 'Last 7 days' },
  { value: { kind: 'last', range: '30d' }, text: '30 d', title: 'Last 30 days' },
] as const;
const NOTE = 'border-t border-line px-5 py-2 text-sm text-soft';

/** The activity of one cluster. */
export function ClusterActivityPage() {
  const { cluster = '' } = useParams();
  const { view, look, nowMs } = useDashboard(cluster);
  const { snapshot } = view;
  useLevelTitle(look, 'Activity', snapshot.cluster.name);
  return (
    <Activity
      key={cluster}
      cluster={cluster}
      placeOf={snapshot.members.length > 1 ? describeMembers : () => ''}
    >
      {(['events', 'operations'] as const).map((topic) => (
        <PollStatusNote
          key={topic}
          topic={topic}
          part={snapshot.rings[topic]}
          cluster={snapshot.cluster}
          nowMs={nowMs}
          className={NOTE}
        />
      ))}
    </Activity>
  );
}

/** The activity of all clusters that the user may see. */
export function FleetActivityPage() {
  const { clusters } = useClusters(useAt());
  useLevelTitle(worstLook(clusters) ?? 'unknown', 'Activity', 'All clusters');
  return <Activity clusters={clusters} placeOf={describePlace(clusters)} />;
}

type ActivityProps = {
  cluster?: string;
  /** The choices of the filter, on the page of all clusters. */
  clusters?: readonly { key: string; name: string }[];
  placeOf(row: ActivityRow): string;
  /** Says which sources are unavailable. */
  children?: ReactNode;
};

function Activity({ cluster, clusters = [], placeOf, children }: ActivityProps) {
  const [nowMs, zone, ref] = [useNow(), useZone(), useRef<HTMLDivElement>(null)];
  const [period, setPeriod] = useParam(PERIOD);
  const [filter, setFilter] = useParam(ACTIVITY_FILTER);
  const extent = { firstMs: nowMs - MAX_RANGE_MS + DAY_MS, nowMs };
  const bounds = boundsOf(period, extent);
  const range: ActivityRange = period.kind === 'last' ? { lengthMs: bounds.toMs - bounds.fromMs } : bounds;
  const scope = { range, filter: { ...filter, cluster: cluster ?? filter.cluster } };
  const state = useActivity(scope, usePanelInUse(ref));
  const month: Period = { kind: 'between', ...lastMonth(nowMs, zone) };
  const recordedFromMs = state.first?.recordedFromMs;
  const isFiltered = JSON.stringify(filter) !== JSON.stringify(NO_FILTER);
  return (
    <main
      className={`flex w-full max-w-[120rem] flex-col gap-3 ${cluster === undefined ? 'px-3 py-4 md:px-6' : ''}`}
    >
      <header className="flex flex-wrap items-center gap-2">
        <div className="mr-auto flex flex-wrap items-baseline gap-x-3">
          <h1 className="text-xl font-medium">Activity</h1>
          {period.kind === 'between' && (
            <p className="text-sm text-soft">
              <Timestamp atMs={bounds.fromMs} nowMs={nowMs} /> to{' '}
              <Timestamp atMs={bounds.toMs} fromMs={bounds.fromMs} nowMs={nowMs} />
            </p>
          )}
        </div>
        <ParamLinks<Period>
          label="Time range"
          param={PERIOD}
          choices={[...PRESETS, { value: month, text: 'last month', title: 'The previous calendar month' }]}
        />
        <CustomRange bounds={bounds} extent={extent} onApply={setPeriod} />
        <ActivityExport filter={scope.filter} bounds={bounds} />
      </header>
      <section aria-label="Activity" className="rounded-md border border-line bg-surface">
        <ActivityFilters filter={filter} onChange={setFilter} found={state.first} clusters={clusters} />
        <div ref={ref}>
          <ActivityRows
            heading="h2"
            state={state}
            scope={scope}
            placeOf={placeOf}
            nowMs={nowMs}
            empty={
              <EmptyState
                title={
                  isFiltered
                    ? 'Nothing matches the filters in this range.'
                    : 'Nothing was recorded in this range.'
                }
                action={
                  isFiltered ? <Button onClick={() => setFilter(NO_FILTER)}>Clear filters</Button> : undefined
                }
              />
            }
          />
        </div>
        {recordedFromMs !== undefined && state.loadMore === null && (
          <p className={NOTE}>
            The history {cluster === undefined ? 'of all clusters ' : ''}begins at{' '}
            <Timestamp atMs={recordedFromMs} nowMs={nowMs} />.
          </p>
        )}
        {children}
      </section>
    </main>
  );
}
