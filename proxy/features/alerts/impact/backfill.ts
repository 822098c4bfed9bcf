/** Stores the missing impacts in the background, so that no search has to derive them. */

import type { FastifyBaseLogger } from 'fastify';
import type { Clusters } from '#core/cluster/clusters.ts';
import { HOUR_MS, SECOND_MS } from '#core/domain/time.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import { sleep, systemClock } from '#core/util/clock.ts';
import type { ImpactSources } from './search.ts';

type Deps = ImpactSources & {
  clusters: Pick<Clusters, 'keys'>;
  log: Pick<FastifyBaseLogger, 'error'>;
  /** Of the proxies that share a database, only one does the work. */
  isActive(): boolean;
};

/** Avoids competing with the initial polls. */
const START_DELAY_MS = 10 * SECOND_MS;
const BATCH_SIZE = 20;
/** The share of the time that is spent working, so a slow store gets fewer requests. */
const BUSY_SHARE = 0.1;

async function fillIn({ incidents, impactsOf, clusters }: Deps, signal: AbortSignal): Promise<void> {
  const filter = { clusters: clusters.keys(), severities: [], fromMs: undefined, toMs: undefined };
  let cursor: string | undefined;
  do {
    const startMs = performance.now();
    const page = await unwrap(incidents.list({ ...filter, state: 'resolved', limit: BATCH_SIZE, cursor }));
    await Array.fromAsync(impactsOf(page.items, signal));
    await sleep(systemClock, (performance.now() - startMs) * (1 / BUSY_SHARE - 1), signal);
    cursor = page.next ?? undefined;
  } while (cursor !== undefined && !signal.aborted);
}

/** Runs until `signal` aborts. The recorder reports a store that fails, and the next pass tries again. */
export async function backfillImpacts(deps: Deps, signal: AbortSignal): Promise<void> {
  await sleep(systemClock, START_DELAY_MS, signal);
  while (!signal.aborted) {
    if (deps.isActive())
      await catchStoreErrors(() => fillIn(deps, signal)).catch((error: unknown) =>
        deps.log.error({ err: error }, 'failed to store the impact of past incidents'),
      );
    await sleep(systemClock, HOUR_MS, signal);
  }
}
