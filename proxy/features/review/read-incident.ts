import type { FastifyBaseLogger } from 'fastify';
import type { Viewer } from '#core/auth/viewer.ts';
import { readIncident } from '#core/history/read/incidents.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { ok } from '#core/util/result.ts';
import type { IncidentResponse } from '#core/wire/incident.ts';

/**
 * Returns null unless the incident belongs to `cluster`. Channel names and errors can reveal other clusters
 * and destinations, so only an operator of all clusters gets them.
 */
export async function readClusterIncident(
  { store, log }: { store: HistoryStore; log: FastifyBaseLogger },
  cluster: string,
  id: string,
  viewer: Viewer,
): StoreResult<IncidentResponse | null> {
  const read = await readIncident(store, id, createRecordParser(log));
  if (!read.ok) return read;
  const incident = read.value;
  if (incident?.cluster !== cluster) return ok(null);
  if (viewer.role === 'operator' && viewer.clusters === 'all') return ok(incident);
  const deliveries = incident.deliveries.map((delivery) => ({ ...delivery, channel: null, error: null }));
  return ok({ ...incident, deliveries });
}
