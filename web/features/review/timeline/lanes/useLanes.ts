import { useMemo } from 'react';
import { kindLabel } from '#web/core/components/lanes/kind-label.ts';
import { memberStates } from '#web/core/components/lanes/lane-states.ts';
import { wasMember } from '#web/core/components/lanes/member-lanes.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import type { TimelineView } from '#web/features/review/url/period.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { within } from '#web/lib/time/intervals.ts';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { boundsOf, extentOf } from '../bounds.ts';
import { lastingWarnings } from '../events/lasting-warnings.ts';
import { fetchRangeOf } from '../fetch-range.ts';
import { matchesMember } from '../filter.ts';
import { buildHistory, buildTimelineData, collapseWarnings } from '../timeline-data.ts';
import { useTimelineHistory } from '../useTimelineHistory.ts';

/** Loads the history of the view's range and builds the lanes. `dashboard` must be the live one. */
export function useLanes(cluster: string, view: TimelineView, dashboard: ClusterDashboard) {
  const { view: clusterView, nowMs } = dashboard;
  const { snapshot } = clusterView;
  const extent = extentOf(snapshot, nowMs);
  // Keep the object identity stable so that memoized children do not re-render.
  const bounds = useStableValue(boundsOf(view.period, extent));
  const filter = useStableValue(view.filter);
  // A search or a choice of types is about events.
  const showsTicks = view.ticks === 'on' || filter.text !== '' || filter.kinds.length > 0;
  const search = showsTicks || view.form === 'table' ? filter.text : null;
  const loaded = useTimelineHistory(cluster, fetchRangeOf(bounds, extent), clusterView, nowMs, search);
  const { sources, statusHistory, live } = loaded;
  const fullHistory = useMemo(
    () => buildHistory(statusHistory, live, sources, filter),
    [statusHistory, live, sources, filter],
  );
  const recorded = { fromMs: Math.max(bounds.fromMs, extent.firstMs), toMs: Math.min(bounds.toMs, nowMs) };
  const lastingKeys = useStableValue(
    lastingWarnings(fullHistory.byRow.get('warnings') ?? [], recorded).map(({ key }) => key),
  );
  const history = useMemo(() => collapseWarnings(fullHistory, lastingKeys), [fullHistory, lastingKeys]);

  const first = useStableValue(view.first);
  const allNames = useMemo(() => {
    const now = new Set(snapshot.members.map(({ server_name }) => server_name));
    return [...new Set([...history.names, ...now])].toSorted(
      (a, b) => Number(first.includes(b)) - Number(first.includes(a)) || compareNatural(a, b),
    );
  }, [snapshot.members, history, first]);
  const namesInRange = allNames.filter((name) => wasMember(history.laneOf(name), bounds));
  const hasProblem = (name: string): boolean =>
    within(memberStates(history.laneOf(name), history.problemsOf(name), nowMs, kindLabel), bounds).some(
      ({ value: { shape } }) => shape !== null && shape !== 'online' && shape !== 'unknown',
    );
  const names = namesInRange.filter(
    (name) => matchesMember(filter, name) && (view.lanes === 'all' || hasProblem(name)),
  );
  const timeline = buildTimelineData(
    names,
    history,
    dashboard,
    filter,
    bounds,
    view.expanded,
    loaded.instances,
    showsTicks,
  );
  return { extent, bounds, loaded, filter, history, namesInRange, names, timeline };
}
