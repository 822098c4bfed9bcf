import type { QueryClient } from '@tanstack/react-query';
import { Suspense, lazy, useMemo, useState } from 'react';
import { type LoaderFunction, useParams } from 'react-router';
import { formatDuration } from '~domain/duration.ts';
import { productName } from '~domain/witness.ts';
import { clusterQuery } from '../../api/queries.ts';
import { ClusterTitle } from '../../components/ClusterTitle.tsx';
import { Moment } from '../../components/Moment.tsx';
import { RingNote } from '../../components/RingNote.tsx';
import { useBoard } from '../../components/useBoard.ts';
import { compareNatural } from '../../lib/natural.ts';
import { Panel } from '../../ui/Panel.tsx';
import { useUnchanged } from '../../ui/useUnchanged.ts';
import { useLevelTitle } from '../../components/useLevelIcon.ts';
import { useAt } from '../../url/at.tsx';
import { useTimelineView } from '../../url/period.ts';
import { Chosen } from './Chosen.tsx';
import { FilterTools } from './FilterTools.tsx';
import { Lanes } from './Lanes.tsx';
import { Legend } from './Legend.tsx';
import { PeriodTools } from './PeriodTools.tsx';
import { RecordNote } from './RecordNote.tsx';
import { TimelineTable } from './TimelineTable.tsx';
import { TrackTextures } from '../../components/lanes/Track.tsx';
import { ViewTools } from './ViewTools.tsx';
import { fetchRangeOf } from './fetch-range.ts';
import { type Memory, boundsOf } from './bounds.ts';
import { laneHeightPx } from './geometry.ts';
import type { Hand } from './gesture.ts';
import { isQuiet, wasThere } from '../../components/lanes/member-lanes.ts';
import { NotesRow } from './notes/NotesRow.tsx';
import { pastOf, sceneOf } from './timeline-data.ts';
import { useRecord } from './useRecord.ts';
import { wantsMember } from './filter.ts';

export const loadTimeline =
  (queryClient: QueryClient): LoaderFunction =>
  async ({ params: { cluster = '' } }) => {
    await queryClient.ensureQueryData(clusterQuery(cluster));
    return null;
  };

/** Loaded lazily so that the lanes render first. */
const Review = lazy(async () => ({ default: (await import('./review/Review.tsx')).Review }));

/** How often the review is recomputed while the range follows the current time. */
const REVIEW_STEP_MS = 10_000;

/** Shows a cluster's history: member status, database leader and cluster status on one time axis. */
export function TimelinePage() {
  const { cluster = '' } = useParams();
  const at = useAt();
  // Use live data even when a past time is selected, because the timeline extends to the present.
  const { view: board, verdict, nowMs } = useBoard(cluster, 'live');
  const { snapshot } = board;
  useLevelTitle(verdict.level, 'Timeline', snapshot.cluster.name);
  const view = useTimelineView();
  const [hand, setHand] = useState<Hand>('mark');

  const firstMs = snapshot.recording.firstMs ?? snapshot.watchedSinceMs;
  const memory: Memory = { firstMs, nowMs };
  const wanted = boundsOf(view.period, memory);
  // Keep the object identity stable so that memoized children do not re-render.
  const bounds = useMemo(() => ({ fromMs: wanted.fromMs, toMs: wanted.toMs }), [wanted.fromMs, wanted.toMs]);
  const record = useRecord(cluster, fetchRangeOf(bounds, memory), board, nowMs);
  const { told, trails, live } = record;
  const filter = useUnchanged(view.filter);
  const past = useMemo(() => pastOf(trails, live, told, filter), [trails, live, told, filter]);

  const everyone = useMemo(() => {
    const now = new Set(snapshot.members.map(({ server_name }) => server_name));
    return [...new Set([...past.names, ...now])].toSorted(compareNatural);
  }, [snapshot.members, past]);
  const there = everyone.filter((name) => wasThere(past.laneOf(name), bounds));
  const names = there.filter(
    (name) => wantsMember(filter, name) && (view.lanes === 'all' || !isQuiet(past.laneOf(name), bounds)),
  );
  const scene = sceneOf(names, past, { view: board, verdict, nowMs }, filter);
  const count = names.length === there.length ? String(there.length) : `${names.length} of ${there.length}`;

  const step = (ms: number): number =>
    view.period.kind === 'last' ? Math.floor(ms / REVIEW_STEP_MS) * REVIEW_STEP_MS : ms;
  const [reviewFromMs, reviewToMs] = [step(bounds.fromMs), step(bounds.toMs)];
  const reviewed = useMemo(() => ({ fromMs: reviewFromMs, toMs: reviewToMs }), [reviewFromMs, reviewToMs]);
  const reviewPast = useMemo(
    () =>
      trails && {
        trails: live
          ? { ...trails, toMs: Math.max(trails.toMs, reviewToMs), nowMs: Math.max(trails.nowMs, reviewToMs) }
          : trails,
        changes: told.changes,
        occurrences: told.occurrences,
        completeFromMs: record.cutAtMs ?? -Infinity,
      },
    [trails, live, told, record.cutAtMs, reviewToMs],
  );
  const selection = useUnchanged(view.selection);
  // Mark demo data in copied and printed reports too.
  const name = snapshot.cluster.name + (snapshot.cluster.demo ? ' (DEMO)' : '');
  const product = productName(snapshot.cluster);
  const chosenMs = at === 'live' ? null : at;
  const reviewNowMs = Math.floor(nowMs / REVIEW_STEP_MS) * REVIEW_STEP_MS;
  const review = useMemo(
    () =>
      reviewPast && (
        <Suspense>
          <Review
            cluster={cluster}
            name={name}
            product={product}
            past={reviewPast}
            bounds={reviewed}
            selection={selection}
            chosenMs={chosenMs}
            nowMs={reviewNowMs}
          />
        </Suspense>
      ),
    [cluster, name, product, reviewPast, reviewed, selection, chosenMs, reviewNowMs],
  );
  const tools = (
    <>
      <p className="text-sm text-soft">
        <Moment atMs={bounds.fromMs} nowMs={nowMs} /> to{' '}
        {view.period.kind === 'last' ? 'now' : <Moment atMs={bounds.toMs} nowMs={nowMs} />},{' '}
        {formatDuration(bounds.toMs - bounds.fromMs)}
      </p>
      <ViewTools view={view} hand={hand} onHand={setHand} />
    </>
  );
  return (
    <main className="review-board">
      <TrackTextures />
      <header className="flex flex-wrap items-end justify-between gap-x-6 gap-y-2">
        <ClusterTitle cluster={snapshot.cluster.name} title="Timeline" />
        <PeriodTools view={view} bounds={bounds} memory={memory} />
      </header>
      <Panel title="Members" count={count} tools={tools}>
        <div className="shrink-0 border-b border-line px-5 py-2">
          <FilterTools filter={filter} onChange={view.setFilter} />
        </div>
        <Chosen cluster={cluster} at={at} view={view} memory={memory} />
        {view.form === 'lanes' ? (
          <Lanes
            key={laneHeightPx(names.length)}
            scene={scene}
            cluster={cluster}
            view={view}
            bounds={bounds}
            memory={memory}
            at={at}
            hand={hand}
            notes={(line) => <NotesRow {...line} cluster={cluster} settled={bounds} />}
          />
        ) : (
          <TimelineTable
            scene={scene}
            past={past}
            filter={filter}
            bounds={bounds}
            live={view.period.kind === 'last'}
            nowMs={nowMs}
          />
        )}
        {names.length === 0 && !record.pending && (
          <p className="px-5 py-6 text-center text-soft">
            {there.length === 0
              ? 'No data for this time.'
              : 'No problems recorded for these members in this time range.'}
          </p>
        )}
        <footer className="flex shrink-0 flex-col gap-1 border-t border-line px-5 py-2">
          <Legend product={productName(snapshot.cluster)} />
          <RecordNote record={record} memory={memory} bounds={bounds} />
          <RingNote topic="events" part={snapshot.rings.events} cluster={snapshot.cluster} nowMs={nowMs} />
        </footer>
      </Panel>
      {review}
    </main>
  );
}
