/** Derives what an incident affected from the history. */

import type { Clusters } from '#core/cluster/clusters.ts';
import { accountOfEpisode } from '#core/domain/account/recorded.ts';
import { problemsWithin } from '#core/domain/problems/interval.ts';
import { episodeOfIncident } from '#core/domain/summary/episodes.ts';
import {
  type IncidentImpact,
  distinctInstances,
  incidentImpactOf,
} from '#core/domain/summary/incident-impact.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { readMemberImpact, readProblemImpact } from '#core/history/read/impact.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import type { Account } from '#core/wire/account.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { IncidentQueries } from '../incident-queries.ts';

type DerivedImpact = {
  impact: IncidentImpact;
  /** Null if the history has nothing about the incident. */
  account: Account | null;
  /** Whether the incident is resolved and all history that can affect the result has been written. */
  isFinal: boolean;
};

export type DeriveImpact = (incident: IncidentSummary) => StoreResult<DerivedImpact>;

type Deps = {
  incidents: IncidentQueries;
  clusters: Clusters;
  store: Pick<HistoryStore, 'last'>;
  now(): number;
};

/** History is written in batches, and a reboot is detected only after the member's return. */
const SETTLE_MS = 2 * MINUTE_MS;
const CACHE_MS = 4 * SECOND_MS;

async function readImpact({ id, cluster }: IncidentSummary, deps: Deps): Promise<DerivedImpact> {
  const incident = await unwrap(deps.incidents.get(id));
  const { history, view } = deps.clusters.get(cluster) ?? {};
  if (incident === null || history === undefined)
    return { impact: incidentImpactOf([], [], null), account: null, isFinal: false };
  const nowMs = deps.now();
  const [fromMs, toMs] = [incident.startedAtMs, Math.min(nowMs, (incident.endedAtMs ?? nowMs) + SETTLE_MS)];
  // The end of an incident is backdated, but the entry that resolves it has the time of writing.
  const resolvedAtMs =
    incident.history.findLast(({ kind }) => kind === 'resolved')?.atMs ?? incident.endedAtMs ?? Infinity;
  const recordedByMs = Math.min(nowMs, resolvedAtMs + SETTLE_MS);
  // While the clock is behind, the store ends in the future although it lacks the present.
  const isRecording = view?.().snapshot.recording.state === 'recording';
  const writtenUntilMs = isRecording ? ((await unwrap(deps.store.last(cluster)))?.atMs ?? 0) : 0;
  const recorded = await unwrap(history.problems(fromMs, toMs, recordedByMs));
  const records = problemsWithin({ problems: recorded }, fromMs, toMs);
  const [episode] = episodeOfIncident(incident, records, nowMs);
  const problems = episode?.problems ?? [];
  const outages = await readMemberImpact(history, problems, records, recordedByMs);
  const subjects = [...incident.problems.map(({ subject }) => subject), ...outages];
  const instances = distinctInstances([
    ...outages.flatMap((each) => each.instances),
    ...(await readProblemImpact(history, problems, nowMs)),
  ]);
  const members = [...new Set(subjects.flatMap(({ member }) => member ?? []))];
  const account = episode ? accountOfEpisode(episode, records, instances) : null;
  return {
    impact: incidentImpactOf(members, instances, account),
    account,
    isFinal: incident.endedAtMs !== null && Math.min(nowMs, writtenUntilMs) >= resolvedAtMs + SETTLE_MS,
  };
}

/** Results are kept for a few seconds, because every viewer polls the open incidents. */
export function createImpactDerivation(deps: Deps): DeriveImpact {
  const cache = new Map<string, { read: StoreResult<DerivedImpact>; atMs: number }>();
  return (incident) => {
    const nowMs = deps.now();
    for (const [key, { atMs }] of cache) if (Math.abs(nowMs - atMs) >= CACHE_MS) cache.delete(key);
    const key = `${incident.id} ${incident.endedAtMs}`;
    const entry = cache.get(key) ?? { read: catchStoreErrors(() => readImpact(incident, deps)), atMs: nowMs };
    cache.set(key, entry);
    return entry.read;
  };
}
