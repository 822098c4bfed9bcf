/** Derives the totals of one cluster from all of its incidents in a range. Call within `catchStoreErrors`. */

import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '#core/cluster/cluster.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import type { IncidentImpact } from '#core/domain/summary/incident-impact.ts';
import { lengthOf, lengthWithin, longestOf } from '#core/domain/summary/incident-span.ts';
import { knownParts, unseenTime } from '#core/domain/summary/known-parts.ts';
import { subjectKey, subjectsOf } from '#core/domain/summary/lead-up.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import { readRenames } from '#core/history/read/member-names.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { stopIfAborted, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { INCIDENT_KIND, PastIncident } from '#core/history/stored/incident-records.ts';
import type { Range } from '#core/http/request/range.ts';
import type { ClusterTotals, RepeatedSubject } from '#core/wire/incident-totals.ts';
import type { Incident, IncidentSummary, ProblemSubject } from '#core/wire/incident.ts';
import { underLastName } from '../former-names.ts';
import type { ImpactSources } from '../impact/search.ts';
import { countInstances, coveredTime } from './sums.ts';

export type TotalsSources = ImpactSources & {
  store: Pick<HistoryStore, 'records' | 'changes'>;
  parse: RecordParser;
  now(): number;
};

const BATCH_SIZE = 100;
/** The instances of an open incident are known more fully live than from the last seconds of the history. */
const RECENT_MS = 15 * SECOND_MS;

/** Keeps the instances that had been affected by `toMs`. */
async function impactUntil(
  history: Cluster['history'],
  { startedAtMs: fromMs }: IncidentSummary,
  impact: IncidentImpact,
  toMs: number,
): Promise<IncidentImpact> {
  const { instances, omittedOutages = [] } = await unwrap(history.spans({ fromMs, toMs, instances: null }));
  const affected = new Set([...instances, ...omittedOutages].map(qualifiedName));
  const kept = Object.entries(impact.instances).map(([result, names]) => [
    result,
    names.filter((name) => affected.has(name)),
  ]);
  return { ...impact, row: null, instances: Object.fromEntries(kept) };
}

/** Yields the same incidents as the list, newest first. */
async function* batchesOf(
  { incidents }: TotalsSources,
  cluster: string,
  range: Range,
  signal: AbortSignal,
): AsyncGenerator<IncidentSummary[]> {
  if (range.fromMs >= range.toMs) return;
  const query = { ...range, clusters: [cluster], severities: [], state: undefined, limit: BATCH_SIZE };
  let cursor: string | undefined;
  do {
    stopIfAborted(signal);
    const page = await unwrap(incidents.list({ ...query, cursor }));
    yield page.items;
    cursor = page.next ?? undefined;
  } while (cursor !== undefined);
}

export async function readClusterTotals(
  sources: TotalsSources,
  { key, history }: Cluster,
  range: Range,
  signal: AbortSignal,
): Promise<ClusterTotals> {
  const { fromMs, toMs } = range;
  const starts = fromMs < toMs ? await unwrap(history.levels(fromMs, toMs, signal)) : [];
  const levels = starts.map((each, index) => ({
    fromMs: each.fromMs,
    toMs: starts[index + 1]?.fromMs ?? toMs,
    level: each.level,
  }));
  const unknown = levels.filter(({ level }) => level === 'unknown');
  const hasUnknownTime = ({ startedAtMs, endedAtMs }: IncidentSummary): boolean =>
    unknown.some((each) => each.fromMs < (endedAtMs ?? toMs) && startedAtMs < each.toMs);
  const isPast = toMs < sources.now() - RECENT_MS;
  const isOpen = ({ endedAtMs }: IncidentSummary): boolean => (endedAtMs ?? Infinity) > toMs;
  const incidents: IncidentSummary[] = [];
  const impacts: IncidentImpact[] = [];
  const known = new Map<string, Range[]>();
  for await (const batch of batchesOf(sources, key, range, signal)) {
    for (const incident of await readFull(sources, batch.filter(hasUnknownTime)))
      known.set(incident.id, knownParts(incident, unseenTime(unknown, incident.problems), range));
    for await (const [incident, impact] of sources.impactsOf(batch, signal)) {
      incidents.push(incident);
      impacts.push(isPast && isOpen(incident) ? await impactUntil(history, incident, impact, toMs) : impact);
    }
  }
  return {
    cluster: key,
    incidents: incidents
      .toSorted((a, b) => a.startedAtMs - b.startedAtMs)
      .map(({ id, startedAtMs, endedAtMs, severity }) => {
        const whole = { fromMs: Math.max(fromMs, startedAtMs), toMs: Math.min(toMs, endedAtMs ?? toMs) };
        const parts = known.get(id) ?? [whole];
        return { ...whole, severity, ...(!isDeepStrictEqual(parts, [whole]) && { known: parts }) };
      }),
    open: incidents.filter(isOpen).length,
    length: coveredTime(incidents, range),
    longest: longestOf(
      incidents.map((each) =>
        isOpen(each) ? { minMs: lengthWithin(each, -Infinity, toMs).minMs, maxMs: null } : lengthOf(each),
      ),
    ),
    instances: countInstances(impacts),
    levels,
  };
}

/** Only the full records have the subjects. The store lacks those that are open or not written yet. */
async function readFull(sources: TotalsSources, batch: readonly IncidentSummary[]): Promise<Incident[]> {
  const ids = batch.flatMap(({ id, endedAtMs }) => (endedAtMs === null ? [] : id));
  if (batch.length === 0) return [];
  // Without a limit, the rows are sorted by time, for which SQLite scans all incidents.
  const rows = await unwrap(sources.store.records({ kinds: [INCIDENT_KIND], id: ids, limit: BATCH_SIZE }));
  const stored = new Map<string, Incident>(sources.parse(PastIncident, rows).map((each) => [each.id, each]));
  const found: Incident[] = [];
  for (const { id } of batch) {
    const incident = stored.get(id) ?? (await unwrap(sources.incidents.get(id)));
    if (incident !== null) found.push(incident);
  }
  return found;
}

export async function readRepeatedSubjects(
  sources: TotalsSources,
  { key: cluster }: Cluster,
  range: Range,
  signal: AbortSignal,
): Promise<RepeatedSubject[]> {
  const nowMs = sources.now();
  const renames = await readRenames(sources.store, { cluster, fromMs: 0, toMs: nowMs + 1 });
  const found = new Map<
    string,
    { subject: ProblemSubject; incidents: number; problems: Incident['problems'] }
  >();
  for await (const batch of batchesOf(sources, cluster, range, signal))
    for (const incident of await readFull(sources, batch)) {
      const period = { fromMs: incident.startedAtMs, toMs: Math.ceil(incident.endedAtMs ?? nowMs) };
      const problemsOf = Map.groupBy(incident.problems, ({ subject }) => subjectKey(subject));
      // A member that is renamed during an incident has two names in it.
      const counted = new Set<string>();
      for (const recorded of subjectsOf(incident)) {
        const subject = underLastName(recorded, renames, period);
        if (subject === null) continue;
        const key = subjectKey(subject);
        const entry = found.get(key) ?? { subject, incidents: 0, problems: [] };
        if (!counted.has(key)) entry.incidents += 1;
        entry.problems.push(...(problemsOf.get(subjectKey(recorded)) ?? []));
        found.set(key, entry);
        counted.add(key);
      }
    }
  return [...found.values()]
    .filter(({ incidents }) => incidents > 1)
    .map(({ subject, incidents, problems }) => ({
      cluster,
      subject,
      incidents,
      length: coveredTime(problems, range),
    }));
}
