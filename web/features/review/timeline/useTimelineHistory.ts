import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { hasFailed } from '~domain/activity/operation.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { InstanceSpans } from '~wire/instance-history.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { StatusHistory } from '~wire/series.ts';
import {
  type QueryRange,
  type PagedList,
  rangeChangesQuery,
  rangeEventsQuery,
  rangeStatusHistoryQuery,
} from '#web/core/api/history-queries.ts';
import { rangeIncidentsQuery } from '#web/core/api/incidents.ts';
import { instanceSpansQuery } from '#web/core/api/instance-queries.ts';
import { useValueAfterLoad } from '#web/core/api/loading.ts';
import { isPaced } from '#web/core/api/pacing.ts';
import { runsQuery } from '#web/features/maintenance/api/maintenance.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { useThrottledValue } from '#web/ui/useThrottledValue.ts';
import { keepPreviousForCluster } from '../api/keep-previous.ts';
import { rangeEntriesQuery } from '../api/range-entries.ts';
import type { EventSources } from './events/event-sources.ts';
import type { FetchRange } from './fetch-range.ts';
import { joinStatusHistory } from './review/join-status-history.ts';

export type LoadedHistory = {
  statusHistory: StatusHistory | null;
  /** Whether the range extends to now and continues with live data. */
  live: boolean;
  sources: EventSources;
  /** The instances that were down in the range. */
  instances: InstanceSpans | undefined;
  hasAllIncidents: boolean;
  /** Changes and events before this time may be missing. Null if the response was not truncated. */
  cutAtMs: number | null;
  /** The same for `sources.entries`. */
  entriesCutAtMs: number | null;
  /** The number of changes and events that the proxy could not parse. */
  unreadable: number;
  /** True while any of the history requests is loading. */
  pending: boolean;
  /** The error of a failed history request, or null if none has failed. */
  failure: Error | null;
};

/** The data of the previous range stays while another one loads, and then lacks outages. */
export function coversRange(
  { statusHistory, instances, sources, live }: LoadedHistory,
  bounds: Bounds,
): boolean {
  const covers = (loaded: Bounds | null | undefined): boolean =>
    !!loaded &&
    loaded.fromMs <= Math.max(bounds.fromMs, statusHistory?.firstMs ?? 0) &&
    (live || loaded.toMs >= Math.min(bounds.toMs, statusHistory?.nowMs ?? 0));
  return covers(statusHistory) && covers(instances) && sources.incidents !== undefined;
}

const NO_MEMBERS: ClusterView['snapshot']['members'] = [];

/** Loads the history, and keeps the previous data while a new range is loading. Without a `search`, it loads no entries. */
export function useTimelineHistory(
  cluster: string,
  { closed, tail }: FetchRange,
  view: ClusterView,
  nowMs: number,
  search: string | null,
): LoadedHistory {
  const tailKey = useValueAfterLoad(useThrottledValue(tailKeyOf(view), nowMs, REFETCH_INTERVAL_MS));
  const { operations, warnings, members, listKey } = useRoutineActivity(view, tailKey, nowMs);
  const older = useHistoryPart(cluster, closed && { ...closed, tail: null });
  const newer = useHistoryPart(cluster, tail && { ...tail, toMs: null, tail: listKey });
  const statusHistory = useMemo(
    () => joinStatusHistory([older.statusHistory, newer.statusHistory], 0),
    [older.statusHistory, newer.statusHistory],
  );
  const { changes } = view;
  const { problems } = view.snapshot;
  // Every delta repeats the actions.
  const actions = useStableValue(view.snapshot.actions);
  const reachesNow = tail !== null;
  const whole = { fromMs: (closed ?? tail)?.fromMs ?? 0, toMs: reachesNow ? null : (closed?.toMs ?? 1) };
  const { data: incidentPage, error: incidentError } = useQuery({
    ...rangeIncidentsQuery(cluster, whole.fromMs, whole.toMs),
    placeholderData: (previous) => (previous?.items[0]?.cluster === cluster ? previous : undefined),
  });
  const incidents = incidentPage?.items;
  const instances = useQuery({
    ...instanceSpansQuery(cluster, {
      ...whole,
      revision: tailKey,
    }),
    placeholderData: keepPreviousForCluster(cluster),
  });
  const entries = useQuery({
    ...rangeEntriesQuery(cluster, { ...whole, tail: reachesNow ? listKey : null }, search ?? ''),
    enabled: search !== null,
    placeholderData: keepPreviousForCluster(cluster),
  });
  const runs = useQuery(runsQuery(cluster)).data?.runs;
  const sources = useMemo(
    (): EventSources => ({
      entries: entries.data?.items ?? [],
      changes: [...(newer.changes?.items ?? []), ...(older.changes?.items ?? [])],
      occurrences: [...(newer.events?.items ?? []), ...(older.events?.items ?? [])],
      incidents,
      runs,
      problems: [...(statusHistory?.problems ?? []), ...(reachesNow ? (problems ?? []) : [])],
      live: reachesNow ? { changes, operations, warnings, members, ...(actions && { actions }) } : null,
    }),
    [
      entries.data,
      older.changes,
      older.events,
      newer.changes,
      newer.events,
      incidents,
      runs,
      statusHistory,
      problems,
      reachesNow,
      changes,
      operations,
      warnings,
      members,
      actions,
    ],
  );
  const lists = [older.changes, older.events, newer.changes, newer.events];
  const cuts = [cutOf(older.changes, newer.changes), cutOf(older.events, newer.events)].filter(
    (cut) => cut !== null,
  );
  return {
    statusHistory,
    live: newer.statusHistory !== undefined,
    sources,
    instances: instances.data,
    hasAllIncidents: incidentPage?.next === null,
    cutAtMs: cuts.length === 0 ? null : Math.max(...cuts),
    entriesCutAtMs: entries.data?.cutAtMs ?? null,
    unreadable: lists.reduce((sum, list) => sum + (list?.unreadable ?? 0), 0),
    pending: older.pending || newer.pending || entries.isLoading,
    failure: older.failure ?? newer.failure ?? instances.error ?? incidentError ?? entries.error,
  };
}

const PACED_INTERVAL_MS = 30_000;

/**
 * Each new value rebuilds the list of all events in the range, so a paced cluster collects them until something fails. `listKey` refetches the
 * stored lists at the same time, which then have the operations that have left the live one.
 */
export function useRoutineActivity({ snapshot }: ClusterView, listKey: string, nowMs: number) {
  const { operations, warnings } = snapshot;
  const cluster = snapshot.cluster.key;
  // Only warnings need the member list. It changes on every poll, so omit it when possible.
  const members = warnings.length === 0 ? NO_MEMBERS : snapshot.members;
  const latest = useMemo(
    () => ({ cluster, operations, warnings, members, listKey }),
    [cluster, operations, warnings, members, listKey],
  );
  const news = [
    cluster,
    ...operations.filter(hasFailed).map(({ id }) => id),
    ...warnings.map(({ uuid }) => uuid),
  ].join();
  const [shown, setShown] = useState({ value: latest, news, atMs: nowMs });
  // `Math.abs` prevents a clock that was set backwards from delaying the update.
  const canWait =
    isPaced(snapshot, null) && news === shown.news && Math.abs(nowMs - shown.atMs) < PACED_INTERVAL_MS;
  if (shown.value === latest || canWait) return shown.value;
  setShown({ value: latest, news, atMs: nowMs });
  return latest;
}

type HistoryPart = {
  statusHistory: StatusHistory | undefined;
  changes: PagedList<RecordedChange> | undefined;
  events: PagedList<Occurrence> | undefined;
  pending: boolean;
  failure: Error | null;
};

const EMPTY_RANGE: QueryRange = { fromMs: 0, toMs: 0, tail: null };

/** Loads the history of one time range. A null range disables the queries. */
function useHistoryPart(cluster: string, requested: QueryRange | null): HistoryPart {
  const enabled = requested !== null;
  const range = requested ?? EMPTY_RANGE;
  const placeholder = keepPreviousForCluster(cluster);
  const statusHistory = useQuery({
    ...rangeStatusHistoryQuery(cluster, range),
    enabled,
    placeholderData: placeholder,
  });
  const changes = useQuery({ ...rangeChangesQuery(cluster, range), enabled, placeholderData: placeholder });
  const events = useQuery({ ...rangeEventsQuery(cluster, range), enabled, placeholderData: placeholder });
  const queries = [statusHistory, changes, events];
  if (!enabled) {
    return { statusHistory: undefined, changes: undefined, events: undefined, pending: false, failure: null };
  }
  return {
    statusHistory: statusHistory.data,
    changes: changes.data,
    events: events.data,
    pending: queries.some(({ isPending, isPlaceholderData }) => isPending || isPlaceholderData),
    failure: queries.find(({ error }) => error !== null)?.error ?? null,
  };
}

/**
 * Returns the time before which entries may be missing. If the newer list is truncated, there is a hole
 * between the two lists, so its cutoff applies.
 */
const cutOf = (older: PagedList<unknown> | undefined, newer: PagedList<unknown> | undefined): number | null =>
  newer?.cutAtMs ?? older?.cutAtMs ?? null;

/**
 * The minimum interval between refetches of the most recent history. The event stream delivers updates in
 * between.
 */
const REFETCH_INTERVAL_MS = 10_000;

/** Returns a key that changes whenever there may be new history to fetch. */
function tailKeyOf({ changes, events, snapshot }: ClusterView): string {
  const operations = snapshot.operations.map(({ id, status_code: code }) => `${id} ${code}`);
  const warnings = snapshot.warnings.map(({ uuid }) => uuid);
  const actions = snapshot.actions?.map(({ id, state }) => `${id} ${state}`);
  return JSON.stringify([
    changes[0]?.id,
    events[0]?.id,
    operations,
    warnings,
    actions,
    snapshot.problems?.map(({ key, code, end }) => [key, code, end?.atMs]),
    [snapshot.incident?.id, snapshot.incident?.currentSeverity],
    snapshot.endedMaintenanceRun?.id,
    snapshot.rings.instances.observedAtMs,
  ]);
}
