/** Finds the incidents that an incident's subjects had before it. */

import { withImpact } from '#core/domain/summary/incident-impact.ts';
import { subjectsOf } from '#core/domain/summary/lead-up.ts';
import { listResolvedIncidents } from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import { catchStoreErrors, stopIfAborted, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { INCIDENT_KIND, PastIncident, summaryId } from '#core/history/stored/incident-records.ts';
import type { Incident, IncidentSummary } from '#core/wire/incident.ts';
import type { EarlierIncidents } from '#core/wire/lead-up.ts';
import { type NameStore, matchSubjects } from './former-names.ts';
import type { ImpactReader } from './impact/stored.ts';

export type EarlierSources = {
  store: NameStore & Pick<HistoryStore, 'records' | 'notes'>;
  parse: RecordParser;
  impactsOf: ImpactReader;
};

const MAX_ITEMS = 5;
const BATCH_SIZE = 100;

/** Only the summaries are sorted by cluster and time, and only the full records have the subjects. */
async function findMatches(
  { store, parse }: EarlierSources,
  incident: Incident,
  signal: AbortSignal,
): Promise<IncidentSummary[]> {
  const sharesSubject = await matchSubjects(store, incident);
  const filter = { clusters: [incident.cluster], severities: [], fromMs: undefined, toMs: undefined };
  const matches: IncidentSummary[] = [];
  let last: IncidentSummary | undefined = incident;
  while (last !== undefined && matches.length < MAX_ITEMS) {
    stopIfAborted(signal);
    const batch: IncidentSummary[] = await unwrap(
      listResolvedIncidents(store, filter, { afterId: summaryId(last), limit: BATCH_SIZE }, parse),
    );
    // Without a limit, the rows are sorted by time, for which SQLite scans all incidents.
    const query = { kinds: [INCIDENT_KIND], id: batch.map(({ id }) => id), limit: BATCH_SIZE };
    const rows = await unwrap(store.records(query));
    const found = parse(PastIncident, rows).filter((each) => each.id !== incident.id && sharesSubject(each));
    matches.push(...batch.filter(({ id }) => found.some((each) => each.id === id)));
    last = batch[BATCH_SIZE - 1];
  }
  return matches.slice(0, MAX_ITEMS);
}

/** Stops and fails when `signal` aborts. */
export const readEarlierIncidents = (
  sources: EarlierSources,
  incident: Incident,
  signal: AbortSignal,
): StoreResult<EarlierIncidents> =>
  catchStoreErrors(async () => {
    const items: EarlierIncidents['items'] = [];
    const matches = await findMatches(sources, incident, signal);
    for await (const [match, impact] of sources.impactsOf(matches, signal)) {
      const { cluster, startedAtMs, startedAfterMs = startedAtMs, endedAtMs } = match;
      // The range excludes its end, where a note can be pinned. The time columns are integers.
      const [fromMs, toMs] = [Math.floor(startedAfterMs), Math.ceil(endedAtMs ?? startedAtMs) + 1];
      const notes = await unwrap(sources.store.notes(cluster, fromMs, toMs, false, match.id));
      items.push({ ...withImpact(match, impact, ''), noteCount: notes.length });
    }
    return { subjects: subjectsOf(incident), items };
  });
