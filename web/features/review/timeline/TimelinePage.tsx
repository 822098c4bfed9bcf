import { type QueryClient, queryOptions, useQuery } from '@tanstack/react-query';
import { lazy, useMemo, useState } from 'react';
import { type LoaderFunction, useParams } from 'react-router';
import { statusSourceName } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { DAY_MS } from '~domain/time.ts';
import { rangeIncidentsQuery } from '#web/core/api/incidents.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { TrackTextures } from '#web/core/components/lanes/Track.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { withBasePath } from '#web/core/url/base-path.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import type { DragMode } from '#web/lib/time/gesture.ts';
import { Button } from '#web/ui/Button.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { incidentTotalsQuery } from '../api/incident-totals.ts';
import { useTimelineView } from '../url/period.ts';
import { extentOf, presetAt, presetIncluding } from './bounds.ts';
import { HistoryNote } from './HistoryNote.tsx';
import { laneHeightPx } from './lanes/geometry.ts';
import { Lanes } from './lanes/Lanes.tsx';
import { Legend } from './lanes/Legend.tsx';
import { NoLanes } from './lanes/NoLanes.tsx';
import { useLanes } from './lanes/useLanes.ts';
import { useFollowAt } from './navigation/useFollowAt.ts';
import { NotesRow } from './notes/NotesRow.tsx';
import { countIncidents, describeImpact, headlineTimesOf } from './range-headline.ts';
import { TimelineTable } from './TimelineTable.tsx';
import { ExportMenu } from './toolbar/ExportMenu.tsx';
import { FilterTools } from './toolbar/FilterTools.tsx';
import { PeriodTools } from './toolbar/PeriodTools.tsx';
import { SelectionBar } from './toolbar/SelectionBar.tsx';
import { ViewTools } from './toolbar/ViewTools.tsx';
import { coversRange } from './useTimelineHistory.ts';

/** The live range for a URL without one. It is kept while the page is open, so that a new incident does not zoom it. */
const defaultRangeQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['timeline-range', cluster],
    async queryFn({ client }) {
      const { observedAtMs } = (await client.ensureQueryData(clusterQuery(cluster))).snapshot;
      const week = rangeIncidentsQuery(cluster, observedAtMs - 7 * DAY_MS, null);
      const starts = (await client.fetchQuery({ ...week, retry: false })).items.map(
        (each) => each.startedAtMs,
      );
      return starts.length === 0 ? '1h' : presetIncluding(observedAtMs - Math.max(...starts));
    },
    staleTime: 'static',
    gcTime: 5000,
    retry: false,
  });

const importReview = () => import('./review/Review.tsx');

export const loadTimeline =
  (queryClient: QueryClient): LoaderFunction =>
  async ({ params: { cluster = '' }, request }) => {
    // Saves a round trip after the history. `Review` reports a failure.
    importReview().catch(() => {});
    await queryClient.ensureQueryData(clusterQuery(cluster));
    if (!/[?&](?:range|from|at)=/.test(request.url))
      await queryClient.prefetchQuery(defaultRangeQuery(cluster));
    return null;
  };

/** Loaded lazily so that the timeline itself renders first. */
const Review = lazy(async () => ({ default: (await importReview()).Review }));
const ReviewMenuItems = lazy(async () => ({
  default: (await importReview()).ReviewMenuItems,
}));

/** How often the summary and availability are recomputed while the range follows the current time. */
const REVIEW_STEP_MS = 10_000;

/** Shows a cluster's history: member status, database leader and cluster status on one time axis. */
export function TimelinePage() {
  const { cluster = '' } = useParams();
  const at = useAt();
  // Use live data even when a past time is selected, because the timeline extends to the present.
  const dashboard = useDashboard(cluster, 'live');
  const { view: clusterView, verdict, nowMs } = dashboard;
  const { snapshot } = clusterView;
  // The title begins with the selected time, so it needs the level of that time.
  useLevelTitle(useDashboard(cluster).look, 'Timeline', snapshot.cluster.name);
  const { data: liveRange = '1h' } = useQuery({ ...defaultRangeQuery(cluster), enabled: false });
  const view = useTimelineView(
    useStableValue(presetAt(at === 'live' ? liveRange : '1h', at, extentOf(snapshot, nowMs))),
  );
  const [dragMode, setDragMode] = useState<DragMode>('mark');
  const [showsOptions, setShowsOptions] = useState(false);

  const { extent, bounds, loaded, filter, history, namesInRange, names, timeline } = useLanes(
    cluster,
    view,
    dashboard,
  );
  useFollowAt(view, at, extent);
  const { sources, statusHistory, live } = loaded;
  const isLoading = loaded.failure === null && !coversRange(loaded, bounds);
  const count =
    names.length === namesInRange.length
      ? String(namesInRange.length)
      : `${names.length} of ${namesInRange.length}`;

  const step = (ms: number): number =>
    view.period.kind === 'last' ? Math.floor(ms / REVIEW_STEP_MS) * REVIEW_STEP_MS : ms;
  const reviewToMs = step(bounds.toMs);
  // Rounding the start of the history down would add a data gap.
  const reviewFromMs =
    bounds.fromMs === extent.firstMs && bounds.fromMs < reviewToMs ? bounds.fromMs : step(bounds.fromMs);
  const reviewBounds = useStableValue({ fromMs: reviewFromMs, toMs: reviewToMs });
  // A page that has lost its connection must not keep counting the last status.
  const isOutdated = verdict.level === 'unknown' && statusHistory?.levels.at(-1)?.level !== 'unknown';
  const knownToMs = isOutdated ? Math.min(reviewToMs, snapshot.observedAtMs) : reviewToMs;
  const reviewHistory = useMemo(
    () =>
      statusHistory && {
        statusHistory: live
          ? {
              ...statusHistory,
              toMs: Math.max(statusHistory.toMs, knownToMs),
              nowMs: Math.max(statusHistory.nowMs, reviewToMs),
            }
          : statusHistory,
        changes: sources.changes,
        occurrences: sources.occurrences,
        incidents: sources.incidents,
        completeFromMs: loaded.cutAtMs ?? -Infinity,
      },
    [statusHistory, live, sources, loaded.cutAtMs, reviewToMs, knownToMs],
  );
  const levelTimes = useMemo(
    () => reviewHistory && headlineTimesOf(reviewHistory.statusHistory, reviewBounds),
    [reviewHistory, reviewBounds],
  );
  const selection = useStableValue(view.selection);
  // Mark demo data in copied summaries too.
  const name = snapshot.cluster.name + (snapshot.cluster.demo ? ' (DEMO)' : '');
  const standalone = isStandalone(snapshot);
  const product = statusSourceName(snapshot);
  const selectedMs = at === 'live' ? null : at;
  const reviewNowMs = Math.floor(nowMs / REVIEW_STEP_MS) * REVIEW_STEP_MS;
  const reviewPath = usePaths().at('live').timeline(cluster, { period: reviewBounds, selection });
  const link = location.origin + withBasePath(reviewPath);
  const { review, menuItems } = useMemo(() => {
    if (reviewHistory === null) return { review: null, menuItems: null };
    const props = {
      cluster,
      name,
      product,
      history: reviewHistory,
      bounds: reviewBounds,
      selection,
      selectedMs,
      link,
      nowMs: reviewNowMs,
    };
    return { review: <Review {...props} />, menuItems: <ReviewMenuItems {...props} /> };
  }, [cluster, name, product, reviewHistory, reviewBounds, selection, selectedMs, link, reviewNowMs]);
  const filterCount = [
    filter.member !== '',
    filter.text !== '',
    filter.kinds.length > 0,
    view.lanes !== 'all',
  ].filter(Boolean).length;
  const tools = (
    <>
      <FilterTools view={view} />
      {/* The selection shares this row, so that on wide screens it does not move the lanes under the pointer. */}
      <SelectionBar cluster={cluster} at={at} view={view} extent={extent} />
      <div className="ml-auto flex items-center gap-2">
        <ViewTools view={view} dragMode={dragMode} onDragModeChange={setDragMode} />
        <Button look="tool" aria-expanded={showsOptions} onClick={() => setShowsOptions(!showsOptions)}>
          {filterCount === 0 ? 'Options' : `Options (${filterCount})`}
        </Button>
      </div>
    </>
  );
  // The lanes have only the latest incidents of a busy range.
  const totals = useQuery({
    ...incidentTotalsQuery({ cluster, bounds, isRolling: view.period.kind === 'last' }),
    enabled: !isLoading && !loaded.hasAllIncidents,
  });
  const allIncidents = totals.data?.clusters[0]?.incidents.map(({ fromMs, toMs }) => ({
    startedAtMs: fromMs,
    endedAtMs: toMs,
  }));
  return (
    <main className="review-board" data-options={showsOptions}>
      <TrackTextures />
      <header className="flex flex-wrap items-center gap-2 *:first:grow max-sm:*:last:contents">
        <div className="min-w-0 basis-80 max-sm:basis-full">
          <h1 className="inline text-sm text-soft">Timeline</h1>
          <span className="text-sm text-soft">
            {' · '}
            <Timestamp atMs={bounds.fromMs} nowMs={nowMs} /> to{' '}
            {view.period.kind === 'last' ? (
              'now'
            ) : (
              <Timestamp atMs={bounds.toMs} fromMs={bounds.fromMs} nowMs={nowMs} />
            )}
            , {keepUnits(formatDuration(bounds.toMs - bounds.fromMs))}
          </span>
          <p className="text-verdict font-medium tracking-[-0.012em]">
            {isLoading
              ? 'Incidents'
              : countIncidents(
                  allIncidents ?? sources.incidents ?? [],
                  loaded.hasAllIncidents || allIncidents !== undefined,
                  bounds,
                )}{' '}
            {view.period.kind === 'last'
              ? `in the last ${keepUnits(formatDuration(bounds.toMs - Math.max(bounds.fromMs, extent.firstMs)))}`
              : 'in this range'}
          </p>
          <p className="min-h-6 text-soft md:text-lg">
            {isLoading
              ? 'Loading the outages…'
              : levelTimes &&
                keepUnits(describeImpact(timeline.instanceTotals, levelTimes, termsOf(standalone)))}
          </p>
        </div>
        <PeriodTools view={view} bounds={bounds} extent={extent}>
          <ExportMenu
            cluster={cluster}
            bounds={reviewBounds}
            selection={selection}
            link={link}
            nowMs={nowMs}
            menuItems={<Suspense>{menuItems}</Suspense>}
          />
        </PeriodTools>
      </header>
      <Panel title={standalone ? 'Server' : 'Members'} count={standalone ? '' : count} tools={tools}>
        {view.form === 'lanes' ? (
          <Lanes
            key={laneHeightPx(names.length)}
            timeline={timeline}
            cluster={cluster}
            view={view}
            bounds={bounds}
            extent={extent}
            at={at}
            dragMode={dragMode}
            isLoading={isLoading}
            notes={(line) => <NotesRow {...line} cluster={cluster} committedBounds={bounds} />}
          />
        ) : (
          <TimelineTable
            cluster={cluster}
            timeline={timeline}
            history={history}
            filter={filter}
            bounds={bounds}
            isStandalone={standalone}
            live={view.period.kind === 'last'}
            nowMs={nowMs}
          />
        )}
        {timeline.lanes.length === 0 && !loaded.pending && (
          <NoLanes view={view} hasData={namesInRange.length > 0} />
        )}
        <footer className="flex shrink-0 flex-wrap items-center justify-between gap-x-6 gap-y-1 border-t border-line px-5 py-2">
          {view.form === 'lanes' && <Legend timeline={timeline} bounds={bounds} />}
          <HistoryNote
            cluster={cluster}
            history={loaded}
            omittedInstances={timeline.instanceTotals.omitted}
            extent={extent}
            bounds={bounds}
            shortLivedFromMs={snapshot.recording.shortLivedFromMs}
          />
          <PollStatusNote
            topic="events"
            part={snapshot.rings.events}
            cluster={snapshot.cluster}
            nowMs={nowMs}
          />
        </footer>
      </Panel>
      <Suspense>{review}</Suspense>
    </main>
  );
}
