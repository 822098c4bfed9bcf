/** Reads the entries of a range from its summaries, and adds its incidents and data gaps. Call within `catchStoreErrors`. */

import type { Entry, RoutineWork } from '#core/domain/activity/entries/entry.ts';
import { withIncidents } from '#core/domain/activity/entries/incidents.ts';
import { DATA_GAP_LABELS } from '#core/domain/text/data-gap.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { Incident } from '#core/wire/incident.ts';
import { parseActivitySummary } from '../activity-summary.ts';
import type { ActivityQuery, HistoryStore } from '../store.ts';
import { INCIDENT_KIND, PastIncident } from '../stored/incident-records.ts';
import type { UnreadableRow } from '../stored/read.ts';
import { incidentsDuring } from './incidents.ts';
import { dataGapsOf } from './status-history.ts';
import { stopIfAborted, unwrap } from './store-reads.ts';

/** `entries` are sorted oldest first. `firstMs` and `lastMs` are the ends of the history, or null if there is none. */
export type StoredActivity = {
  entries: Entry[];
  routine: RoutineWork[];
  unreadable: number;
  firstMs: number | null;
  lastMs: number | null;
};

/** `terms` are those of `listDetailTerms`. */
export type ReadOptions = { signal?: AbortSignal | undefined; terms?: readonly string[] | undefined };

/** A restart of Rollcall is shorter. */
const MIN_GAP_MS = MINUTE_MS;

async function readIncidents(store: HistoryStore, query: ActivityQuery): Promise<Incident[]> {
  const { cluster, fromMs, toMs } = query;
  const listed = (await unwrap(incidentsDuring(store, cluster, { fromMs, toMs }))).filter(
    ({ startedAtMs }) => startedAtMs < toMs,
  );
  const id = listed.flatMap((each) => (each.endedAtMs === null ? [] : each.id));
  const { items } =
    id.length === 0 ? { items: [] } : await unwrap(store.records({ kinds: [INCIDENT_KIND], id }));
  const problems = new Map(items.map((each) => [each.id, PastIncident.safeParse(each.body).data?.problems]));
  // An open incident has its own problems.
  return listed.map((each) => ({ problems: problems.get(each.id) ?? [], history: [], ...each }));
}

/** An outage of all servers is a data gap too, which its incident describes. */
function listGaps(
  gaps: readonly DataGap[],
  incidents: readonly Incident[],
  { cluster, fromMs, toMs }: ActivityQuery,
): Entry[] {
  return gaps.flatMap(({ cause, ...gap }): Entry[] => {
    const [atMs, endMs] = [Math.max(gap.fromMs, fromMs), Math.min(gap.toMs ?? toMs, toMs)];
    const isInIncident = incidents.some(
      ({ startedAtMs, startedAfterMs = startedAtMs, endedAtMs }) =>
        startedAfterMs - MINUTE_MS <= atMs && endMs <= (endedAtMs ?? Infinity) + MINUTE_MS,
    );
    if (endMs - atMs < MIN_GAP_MS || (cause === 'unanswered' && isInIncident)) return [];
    const predicate = `there is no data for ${formatDuration(endMs - atMs)}, because ${DATA_GAP_LABELS[cause]}`;
    const facets = { people: [], projects: [], members: [], instances: [] };
    const entry = {
      id: `gap-${cluster}-${gap.fromMs}`,
      atMs,
      untilMs: endMs,
      action: 'data-gap',
      subject: null,
    };
    return [{ ...entry, ...facets, kind: 'other', result: 'unknown', phrase: { predicate } }];
  });
}

export async function readStoredActivity(
  store: HistoryStore,
  { signal, terms, ...query }: ActivityQuery & ReadOptions,
  unreadable: UnreadableRow[],
): Promise<StoredActivity> {
  const { cluster, fromMs, toMs } = query;
  const { firstMs = null, atMs: lastMs = null } = (await unwrap(store.last(cluster))) ?? {};
  const [entries, routine]: [Entry[][], RoutineWork[][]] = [[], []];
  for (let startMs = fromMs; startMs < toMs;) {
    stopIfAborted(signal);
    const text = await unwrap(store.activitySummary({ ...query, fromMs: startMs }));
    const summary = parseActivitySummary(text, { fromMs: startMs, toMs, terms });
    entries.push(summary.entries);
    routine.push(summary.routine);
    unreadable.push(...summary.unreadable);
    startMs = summary.toMs;
  }
  const incidents = await readIncidents(store, query);
  const gaps = dataGapsOf(await unwrap(store.over(cluster, ['watch'], fromMs, toMs)), unreadable);
  const all = [...withIncidents(entries.flat(), incidents, query), ...listGaps(gaps, incidents, query)];
  return {
    entries: all.toSorted((a, b) => a.atMs - b.atMs),
    routine: routine.flat(),
    unreadable: unreadable.length,
    firstMs,
    lastMs,
  };
}
