/** Reads what incidents affected from the history, so that incidents of older versions have an impact too. */
import type { Clusters } from '../../core/cluster/clusters.ts';
import { accountOfEpisode } from '../../core/domain/account/recorded.ts';
import { problemsWithin } from '../../core/domain/problems/interval.ts';
import { episodeOfIncident } from '../../core/domain/summary/episodes.ts';
import type { IncidentImpact } from '../../core/domain/summary/incident-impact.ts';
import { MINUTE_MS, SECOND_MS } from '../../core/domain/time.ts';
import { distinctInstances, readMemberImpact, readProblemImpact } from '../../core/history/read/impact.ts';
import { catchStoreErrors, unwrap } from '../../core/history/read/store-reads.ts';
import type { StoreResult } from '../../core/history/store.ts';
import type { IncidentSummary } from '../../core/wire/incident.ts';
import type { IncidentQueries } from './incident-queries.ts';

export type ImpactReader = (incident: IncidentSummary) => StoreResult<IncidentImpact>;

type Deps = { incidents: IncidentQueries; clusters: Clusters; now(): number };

/** History is written in batches, and a reboot is detected only after the member's return. */
const SETTLE_MS = 2 * MINUTE_MS;
const UNSETTLED_TTL_MS = 4 * SECOND_MS;
const MAX_CACHED = 10_000;

async function readImpact({ id, cluster }: IncidentSummary, deps: Deps): Promise<IncidentImpact> {
  const incident = await unwrap(deps.incidents.get(id));
  const history = deps.clusters.get(cluster)?.history;
  if (incident === null || history === undefined) return { members: [], instances: [], account: null };
  const nowMs = deps.now();
  const [fromMs, toMs] = [incident.startedAtMs, Math.min(nowMs, (incident.endedAtMs ?? nowMs) + SETTLE_MS)];
  // The end of an incident is backdated, but the entry that resolves it has the time of writing.
  const resolvedAtMs = incident.history.findLast(({ kind }) => kind === 'resolved')?.atMs ?? nowMs;
  const recordedByMs = Math.min(nowMs, resolvedAtMs + SETTLE_MS);
  const recorded = await unwrap(history.problems(fromMs, toMs, recordedByMs));
  const records = problemsWithin({ problems: recorded }, fromMs, toMs);
  const [episode] = episodeOfIncident(incident, records, nowMs);
  const problems = episode?.problems ?? [];
  const outages = await readMemberImpact(history, problems, records, recordedByMs);
  const subjects = [...incident.problems.map(({ subject }) => subject), ...outages];
  const instances = distinctInstances([
    ...outages.flatMap((each) => each.instances),
    ...(await readProblemImpact(history, problems)),
  ]);
  return {
    members: [...new Set(subjects.flatMap(({ member }) => member ?? []))],
    instances,
    account: episode ? accountOfEpisode(episode, records, instances) : null,
  };
}

/** Results are cached, because lists are polled and a search can read every incident. */
export function createImpactReader(deps: Deps): ImpactReader {
  const cache = new Map<string, { read: StoreResult<IncidentImpact>; untilMs: number }>();
  return async (incident) => {
    const { id, endedAtMs } = incident;
    const nowMs = deps.now();
    const cached = cache.get(id);
    if (cached !== undefined && nowMs < cached.untilMs) return cached.read;
    if (cache.size >= MAX_CACHED) cache.clear();
    const entry = {
      read: catchStoreErrors(() => readImpact(incident, deps)),
      untilMs: nowMs + UNSETTLED_TTL_MS,
    };
    cache.set(id, entry);
    const result = await entry.read;
    if (result.ok && endedAtMs !== null && nowMs - endedAtMs > SETTLE_MS) entry.untilMs = Infinity;
    return result;
  };
}
