/** Reads incidents from the store and builds their records. Callers check whether the user may see them. */

import { ok } from '#core/util/result.ts';
import type { Incident, IncidentResponse, IncidentSummary, Severity } from '#core/wire/incident.ts';
import type { HistoryStore, StoredRecord, StoreResult } from '../store.ts';
import { STATE_KIND, StoredClusterState } from '../stored/alert-records.ts';
import {
  ALIAS_KIND,
  INCIDENT_KIND,
  PastIncident,
  StoredAlias,
  StoredDelivery,
  StoredIncidentSummary,
  deliveryKind,
  sortableTime,
  summaryId,
  summaryKind,
} from '../stored/incident-records.ts';
import type { RecordParser } from './record-parser.ts';

type Records = Pick<HistoryStore, 'records'>;

/** Returns the full record of a resolved incident and the small one that lists read. */
export function incidentRecords(incident: PastIncident): StoredRecord[] {
  const { problems: _problems, omittedProblems: _omitted, history: _history, ...summary } = incident;
  const times = { atMs: Math.round(incident.endedAtMs ?? incident.startedAtMs), untilMs: null };
  return [
    { kind: INCIDENT_KIND, id: incident.id, ...times, body: incident },
    { kind: summaryKind(incident.cluster), id: summaryId(incident), ...times, body: summary },
  ];
}

/** Returns an open or resolved incident with its deliveries, or null if there is none. */
export async function readIncident(
  store: Records,
  id: string,
  parse: RecordParser,
): StoreResult<IncidentResponse | null> {
  const alias = await store.records({ kinds: [ALIAS_KIND], id });
  if (!alias.ok) return alias;
  const keptId = parse(StoredAlias, alias.value)[0]?.incident ?? id;
  const found = await findIncident(store, keptId, parse);
  if (!found.ok) return found;
  if (found.value === undefined) return ok(null);
  const deliveries = await store.records({ kinds: [deliveryKind(keptId)] });
  return deliveries.ok
    ? ok({ ...found.value, deliveries: parse(StoredDelivery, deliveries.value) })
    : deliveries;
}

/** Reads the open incidents first, so an incident that is resolved in between is not missed. */
async function findIncident(
  store: Records,
  id: string,
  parse: RecordParser,
): StoreResult<Incident | undefined> {
  const states = await store.records({ kinds: [STATE_KIND] });
  if (!states.ok) return states;
  const open = parse(StoredClusterState, states.value).find(({ state }) => state.incident?.id === id);
  return open?.state.incident ? ok(open.state.incident) : readResolvedIncident(store, id, parse);
}

export async function readResolvedIncident(
  store: Records,
  id: string,
  parse: RecordParser,
): StoreResult<Incident | undefined> {
  const past = await store.records({ kinds: [INCIDENT_KIND], id });
  return past.ok ? ok(parse(PastIncident, past.value)[0]) : past;
}

export type IncidentFilter = {
  clusters: readonly string[];
  /** An empty list matches every severity. */
  severities: readonly Severity[];
  /** Selects the incidents that overlap the range. `toMs` is exclusive. */
  fromMs: number | undefined;
  toMs: number | undefined;
};

const BATCH_SIZE = 200;

/** Returns up to `limit` resolved incidents, newest first. `afterId` is the `summaryId` to continue after. */
export async function listResolvedIncidents(
  store: Records,
  { clusters, severities, fromMs, toMs }: IncidentFilter,
  { afterId, limit }: { afterId: string | undefined; limit: number },
  parse: RecordParser,
): StoreResult<IncidentSummary[]> {
  const kinds = clusters.map(summaryKind);
  const items: IncidentSummary[] = [];
  let [beforeId] = [afterId ?? [], toMs === undefined ? [] : sortableTime(toMs)].flat().toSorted();
  const batchSize = severities.length === 0 ? Math.min(limit, BATCH_SIZE) : BATCH_SIZE;
  while (items.length < limit) {
    const rows = await store.records({ kinds, beforeId, fromMs, limit: batchSize });
    if (!rows.ok) return rows;
    const summaries = parse(StoredIncidentSummary, rows.value);
    items.push(
      ...summaries.filter(({ severity }) => severities.length === 0 || severities.includes(severity)),
    );
    const ids = [...rows.value.items.map(({ id }) => id), ...rows.value.unreadable.map(({ name }) => name)];
    if (ids.length < batchSize) break;
    [beforeId] = ids.toSorted();
  }
  return ok(items.slice(0, limit));
}

/** Returns the cluster's open incident and its resolved ones in the range. The list of incidents logs unreadable rows. */
export async function incidentsDuring(
  store: Records,
  cluster: string,
  range: { fromMs: number; toMs: number },
): StoreResult<IncidentSummary[]> {
  const parse: RecordParser = (schema, { items }) =>
    items.flatMap(({ body }) => schema.safeParse(body).data ?? []);
  const states = await store.records({ kinds: [STATE_KIND], id: cluster });
  if (!states.ok) return states;
  const open = parse(StoredClusterState, states.value).flatMap(({ state }) => state.incident ?? []);
  const filter = { ...range, clusters: [cluster], severities: [] };
  const resolved = await listResolvedIncidents(store, filter, { afterId: undefined, limit: Infinity }, parse);
  return resolved.ok ? ok([...open, ...resolved.value]) : resolved;
}
