/** Lists incidents with their impact, and finds them by the name of a member or an instance. */
import { affects, withImpact } from '../../core/domain/summary/incident-impact.ts';
import type { StoreResult } from '../../core/history/store.ts';
import { err, ok } from '../../core/util/result.ts';
import type { IncidentsResponse } from '../../core/wire/incident.ts';
import type { ImpactReader } from './incident-impacts.ts';
import { type IncidentQueries, type IncidentsQuery, formatCursor } from './incident-queries.ts';

type Deps = { incidents: IncidentQueries; impactOf: ImpactReader };

/** A store that hangs must not hold up the open incidents, which are in memory. */
const IMPACT_TIMEOUT_MS = 2000;
const BATCH_SIZE = 200;

/** Omits an impact that cannot be read in time. */
export async function listWithImpact(
  { incidents, impactOf }: Deps,
  query: IncidentsQuery,
): StoreResult<IncidentsResponse> {
  const page = await incidents.list(query);
  if (!page.ok) return page;
  const timeout = Promise.withResolvers<null>();
  const timer = setTimeout(timeout.resolve, IMPACT_TIMEOUT_MS, null);
  const { items } = page.value;
  for (const [index, item] of items.entries()) {
    const impact = await Promise.race([timeout.promise, impactOf(item)]);
    if (impact?.ok !== true) break;
    items[index] = withImpact(item, impact.value, '');
  }
  clearTimeout(timer);
  return page;
}

/**
 * Fails if an impact cannot be read, because the result could then lack a match. Stops and fails when `signal`
 * aborts.
 */
export async function searchIncidents(
  { incidents, impactOf }: Deps,
  query: IncidentsQuery,
  text: string,
  signal: AbortSignal,
): StoreResult<IncidentsResponse> {
  const items: IncidentsResponse['items'] = [];
  let { cursor } = query;
  do {
    const page = await incidents.list({ ...query, cursor, limit: BATCH_SIZE });
    if (!page.ok) return page;
    for (const item of page.value.items) {
      if (signal.aborted) return err({ kind: 'closed', message: 'the client has disconnected' });
      const impact = await impactOf(item);
      if (!impact.ok) return impact;
      if (!affects(impact.value, text)) continue;
      const last = items[query.limit - 1];
      if (last !== undefined) return ok({ items, next: formatCursor(last) });
      items.push(withImpact(item, impact.value, text));
    }
    cursor = page.value.next ?? undefined;
  } while (cursor !== undefined);
  return ok({ items, next: null });
}
