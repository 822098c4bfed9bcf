/** Lists incidents with their impact, and finds them by the name of a member or an instance. */

import type { Clusters } from '#core/cluster/clusters.ts';
import { affects, withImpact } from '#core/domain/summary/incident-impact.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import type { StoreResult } from '#core/history/store.ts';
import { sleep, systemClock } from '#core/util/clock.ts';
import { ok } from '#core/util/result.ts';
import type { IncidentsResponse } from '#core/wire/incident.ts';
import { type NameMatcher, type NameStore, matchCurrentNames } from '../former-names.ts';
import { type IncidentQueries, type IncidentsQuery, formatCursor } from '../incident-queries.ts';
import type { ImpactReader } from './stored.ts';

export type ImpactSources = { incidents: IncidentQueries; impactsOf: ImpactReader };

/** A store that hangs must not hold up the open incidents, which are in memory. */
const IMPACT_TIMEOUT_MS = 2000;
const BATCH_SIZE = 100;

/** Omits an impact that cannot be read in time. */
export async function listWithImpact(
  { incidents, impactsOf }: ImpactSources,
  query: IncidentsQuery,
): StoreResult<IncidentsResponse> {
  const page = await incidents.list(query);
  if (!page.ok) return page;
  const { items, next } = page.value;
  const described: IncidentsResponse['items'] = [];
  const finished = new AbortController();
  const reading = catchStoreErrors(async () => {
    for await (const [item, impact] of impactsOf(items, finished.signal))
      described.push(withImpact(item, impact, ''));
  });
  await Promise.race([reading, sleep(systemClock, IMPACT_TIMEOUT_MS, finished.signal)]);
  finished.abort();
  return ok({ items: [...described, ...items.slice(described.length)], next });
}

/**
 * Fails if an impact cannot be read, because the result could then lack a match. Stops and fails when `signal`
 * aborts.
 */
export const searchIncidents = (
  {
    incidents,
    impactsOf,
    store,
    clusters,
  }: ImpactSources & { store: NameStore; clusters: Pick<Clusters, 'all'> },
  query: IncidentsQuery,
  text: string,
  signal: AbortSignal,
): StoreResult<IncidentsResponse> =>
  catchStoreErrors(async () => {
    const items: IncidentsResponse['items'] = [];
    const matchers = new Map<string, NameMatcher>();
    for (const { key, members } of clusters.all())
      if (query.clusters.includes(key))
        matchers.set(key, await matchCurrentNames(store, key, members.instances.annotated() ?? [], text));
    let { cursor } = query;
    do {
      const page = await unwrap(incidents.list({ ...query, cursor, limit: BATCH_SIZE }));
      for await (const [item, impact] of impactsOf(page.items, signal)) {
        if (!affects(impact, text) && !matchers.get(item.cluster)?.(item, impact)) continue;
        const last = items[query.limit - 1];
        if (last !== undefined) return { items, next: formatCursor(last) };
        items.push(withImpact(item, impact, text));
      }
      cursor = page.next ?? undefined;
    } while (cursor !== undefined);
    return { items, next: null };
  });
