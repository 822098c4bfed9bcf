/** Reads open incidents from memory and resolved ones from the store. */

import { isUnreachableIncident } from '#core/domain/verdict/look.ts';
import {
  type IncidentFilter,
  listResolvedIncidents,
  readIncident,
  readResolvedIncident,
} from '#core/history/read/incidents.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import type { StoreResult } from '#core/history/store.ts';
import { StoredDelivery, deliveryKind, summaryId } from '#core/history/stored/incident-records.ts';
import { err, ok } from '#core/util/result.ts';
import type {
  Incident,
  IncidentResponse,
  IncidentsResponse,
  IncidentSummary,
  ListedIncident,
} from '#core/wire/incident.ts';
import { summaryOf } from './model/engine.ts';
import type { RecordBuffer } from './record-buffer.ts';

export type IncidentsQuery = IncidentFilter & {
  state: 'open' | 'resolved' | undefined;
  limit: number;
  cursor: string | undefined;
};

export type IncidentQueries = {
  /** Fails with `not-found` if the cursor is invalid. */
  list(query: IncidentsQuery): StoreResult<IncidentsResponse>;
  get(id: string): StoreResult<IncidentResponse | null>;
  /** Returns the latest end of any incident, or null if none has been resolved. */
  lastEnd(cluster: string): StoreResult<number | null>;
};

type Deps = { buffer: RecordBuffer; parse: RecordParser; openIncidents(): Incident[] };

export const formatCursor = (last: IncidentSummary): string =>
  Buffer.from(`${last.endedAtMs === null ? 'open' : 'resolved'} ${summaryId(last)}`).toString('base64url');

const CURSOR = /^(open|resolved) (\d{15} \P{Cc}+)$/u;

const matches = (incident: Incident, { clusters, severities, toMs }: IncidentFilter): boolean =>
  clusters.includes(incident.cluster) &&
  (severities.length === 0 || severities.includes(incident.severity)) &&
  (toMs === undefined || incident.startedAtMs < toMs);

export function createIncidentQueries({ buffer, parse, openIncidents }: Deps): IncidentQueries {
  /** A summary has no problems, so the few incidents that were worse than degraded are read in full. */
  async function listed(summary: IncidentSummary, open: readonly Incident[]): Promise<ListedIncident> {
    if (summary.severity === 'degraded') return summary;
    const known = open.find(({ id }) => id === summary.id);
    const read = known ? ok(known) : await readResolvedIncident(buffer, summary.id, parse);
    return read.ok && read.value && isUnreachableIncident(read.value)
      ? { ...summary, unreachable: true }
      : summary;
  }
  return {
    async list(query) {
      const { state, limit, cursor } = query;
      const [, section, afterId] = CURSOR.exec(Buffer.from(cursor ?? '', 'base64url').toString()) ?? [];
      if (cursor !== undefined && afterId === undefined)
        return err({ kind: 'not-found', message: 'invalid cursor' });
      const open = openIncidents();
      const items = (state === 'resolved' || section === 'resolved' ? [] : open)
        .filter((each) => matches(each, query) && (afterId === undefined || summaryId(each) < afterId))
        .map(summaryOf)
        .toSorted((a, b) => (summaryId(a) < summaryId(b) ? 1 : -1));
      if (state !== 'open' && items.length <= limit) {
        const paging = {
          afterId: section === 'resolved' ? afterId : undefined,
          limit: limit + 1 + open.length,
        };
        const resolved = await listResolvedIncidents(buffer, query, paging, parse);
        if (!resolved.ok) return resolved;
        // An incident can be resolved during the read.
        items.push(...resolved.value.filter(({ id }) => open.every((each) => each.id !== id)));
      }
      const last = items.length > limit ? items[limit - 1] : undefined;
      const page = await Promise.all(items.slice(0, limit).map((each) => listed(each, open)));
      return ok({ items: page, next: last === undefined ? null : formatCursor(last) });
    },
    async lastEnd(cluster) {
      const endFrom = async (fromMs: number | undefined, limit: number): StoreResult<number | null> => {
        const filter = { clusters: [cluster], severities: [], fromMs, toMs: undefined };
        const found = await listResolvedIncidents(buffer, filter, { afterId: undefined, limit }, parse);
        if (!found.ok) return found;
        const ends = found.value.flatMap(({ endedAtMs }) => endedAtMs ?? []);
        return ok(ends.length === 0 ? null : Math.max(...ends));
      };
      // The store sorts by start, and an incident that started earlier can have ended later.
      const newest = await endFrom(undefined, 1);
      return newest.ok && newest.value !== null ? endFrom(Math.floor(newest.value), Infinity) : newest;
    },
    async get(id) {
      const open = openIncidents().find((each) => each.id === id);
      if (open === undefined) return readIncident(buffer, id, parse);
      // An open incident stays readable while the store is unavailable.
      const query = { kinds: [deliveryKind(id)] };
      const rows = await buffer.records(query);
      const known = rows.ok ? rows.value : { items: buffer.buffered(query), unreadable: [] };
      return ok({ ...open, deliveries: parse(StoredDelivery, known) });
    },
  };
}
