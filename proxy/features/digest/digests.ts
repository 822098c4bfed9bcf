/** Builds digests on request. Viewers share the costly reads, of which only a few run at a time. */

import { boundedMap } from '#core/domain/bounded-map.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import type { Digests } from '#core/http/digests.ts';
import type { FeatureDeps } from '#core/http/feature.ts';
import { createReadQueue } from '#core/routes/clusters/read-queue.ts';
import { digestOf } from './digest.ts';
import { type ClusterFacts, type DigestSources, readClusterFacts } from './read.ts';

const SHARED_MS = 2 * MINUTE_MS;
/** Every open overview asks for its digest several times a minute. */
const LIVE_SHARED_MS = 4 * SECOND_MS;
const MAX_SHARED = 300;

export function createDigests({ store, log, now }: Pick<FeatureDeps, 'store' | 'log' | 'now'>): Digests {
  const queue = createReadQueue<unknown>({ concurrency: 2, maxJobs: 30 });
  const results = boundedMap<{ atMs: number; value: unknown }>(MAX_SHARED);

  async function shared<T>(parts: readonly unknown[], read: () => Promise<T>): Promise<T> {
    const key = JSON.stringify(parts);
    let result = results.get(key);
    // The clock may have been set back.
    if (result === undefined || Math.abs(now() - result.atMs) >= SHARED_MS) {
      const value = await unwrap(queue(key, new AbortController().signal, () => catchStoreErrors(read)));
      result = { atMs: now(), value };
      results.set(key, result);
    }
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- A key names one kind of read.
    return result.value as T;
  }
  const sources: DigestSources = { store, parse: createRecordParser(log), now, shared };

  const build: Digests = ({ clusters, lengthMs, toMs: atMs, projects = null, coversAllDays = false }) =>
    catchStoreErrors(async () => {
      const toMs = atMs ?? now();
      const query = { fromMs: toMs - lengthMs, toMs, atMs, projects, coversAllDays };
      const all: ClusterFacts[] = [];
      for (const cluster of clusters) all.push(await readClusterFacts(sources, cluster, query));
      return digestOf(all, query);
    });

  const live = boundedMap<{ atMs: number; result: ReturnType<Digests> }>(MAX_SHARED);
  return (request) => {
    if (request.toMs !== null) return build(request);
    const key = JSON.stringify([
      request.clusters.map((each) => each.key),
      request.lengthMs,
      request.projects,
      request.coversAllDays,
    ]);
    const known = live.get(key);
    if (known !== undefined && Math.abs(now() - known.atMs) < LIVE_SHARED_MS) return known.result;
    const result = build(request);
    live.set(key, { atMs: now(), result });
    return result;
  };
}
