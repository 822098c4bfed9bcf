import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { Link, useSearchParams } from 'react-router';
import type { Incident } from '~wire/incident.ts';
import { useFollow } from '../../api/live-context.tsx';
import { clusterQuery } from '../../api/queries.ts';
import { TrackTextures } from '../../components/lanes/Track.tsx';
import { useDashboard } from '../../components/useDashboard.ts';
import { Panel } from '../../ui/Panel.tsx';
import { useAt } from '../../url/at.tsx';
import { useDisplay } from '../../url/display.tsx';
import { pagePaths } from '../../url/paths.ts';
import { type Period, useTimelineView } from '../../url/period.ts';
import { reviewPaths } from '../../url/review-paths.ts';
import { HistoryNote } from '../timeline/HistoryNote.tsx';
import { Lanes } from '../timeline/Lanes.tsx';
import { Legend } from '../timeline/Legend.tsx';
import { laneHeightPx } from '../timeline/geometry.ts';
import { NotesRow } from '../timeline/notes/NotesRow.tsx';
import { useLanes } from '../timeline/useLanes.ts';
import { rangeOf, withMargin } from './incident-range.ts';

export function IncidentTimeline({ incident }: { incident: Incident }) {
  const { data, error } = useQuery(clusterQuery(incident.cluster));
  if (data !== undefined) return <LoadedTimeline incident={incident} />;
  return (
    <Panel title="Timeline">
      <p className="min-h-64 px-5 py-4 text-soft">
        {error === null ? 'Loading …' : <bdi>{error.message}</bdi>}
      </p>
    </Panel>
  );
}

const LINK = 'py-1 text-accent hover:underline';

/** Shows the incident's range until the user pans or zooms, which puts a range in the URL. */
function LoadedTimeline({ incident }: { incident: Incident }) {
  const { cluster, startedAtMs, endedAtMs, problems } = incident;
  useFollow(cluster);
  const dashboard = useDashboard(cluster, 'live');
  const { nowMs } = dashboard;
  const at = useAt();
  const display = useDisplay();
  const [params] = useSearchParams();
  const fromUrl = useTimelineView();
  const range = rangeOf(incident, nowMs);
  const padded = withMargin(range, nowMs);
  const { fromMs, toMs } = padded;
  const ownPeriod = useMemo((): Period => ({ kind: 'between', fromMs, toMs }), [fromMs, toMs]);
  const isMoved = params.has('from') || params.has('range');
  const view = { ...fromUrl, period: isMoved ? fromUrl.period : ownPeriod };
  const affected = new Set(problems.flatMap(({ subject }) => subject.member ?? []));
  const { bounds, extent, loaded, names, timeline } = useLanes(cluster, view, dashboard, affected);
  const worst = problems.find(({ severity }) => severity === incident.severity);
  const worstMs = worst && Math.round((worst.startedAtMs + (worst.endedAtMs ?? nowMs)) / 2);
  const dashboardAt = (atMs: number): string => pagePaths(display, atMs).cluster(cluster);
  const tools = (
    <nav aria-label="Dashboard at the time" className="ml-auto flex flex-wrap gap-x-4 text-sm">
      {isMoved && (
        <Link to={{ search: '' }} replace preventScrollReset className={LINK}>
          Reset range
        </Link>
      )}
      {at !== 'live' && (
        <Link to={dashboardAt(at)} className={LINK}>
          Dashboard at the selected time
        </Link>
      )}
      <Link to={dashboardAt(startedAtMs - 1)} className={LINK}>
        Dashboard before
      </Link>
      {worstMs !== undefined && (
        <Link to={dashboardAt(worstMs)} className={LINK}>
          Dashboard during
        </Link>
      )}
      <Link to={reviewPaths.compare(cluster, startedAtMs - 1, endedAtMs)} className={LINK}>
        Compare with before
      </Link>
      <Link to={reviewPaths.timelineOf(cluster, padded, view.selection ?? range)} className={LINK}>
        Open timeline
      </Link>
    </nav>
  );
  return (
    <Panel title="Timeline" tools={tools}>
      <TrackTextures />
      <Lanes
        key={laneHeightPx(names.length)}
        timeline={timeline}
        cluster={cluster}
        view={view}
        bounds={bounds}
        extent={extent}
        at={at}
        dragMode="mark"
        notes={(line) => <NotesRow {...line} cluster={cluster} committedBounds={bounds} />}
      />
      <footer className="flex shrink-0 flex-col gap-1 border-t border-line px-5 py-2">
        <Legend timeline={timeline} bounds={bounds} />
        <HistoryNote history={loaded} extent={extent} bounds={bounds} />
      </footer>
    </Panel>
  );
}
