/** Caches the newest run of each cluster, and publishes it in the cluster's snapshot. */
import type { FastifyBaseLogger } from 'fastify';
import type { Clusters } from '../../../cluster/clusters.ts';
import { SECOND_MS } from '../../../domain/time.ts';
import type { StoreResult } from '../../../history/store.ts';
import { ok } from '../../../result.ts';
import { computeDowntime } from './checks/downtime.ts';
import type { RollingRun } from './run.ts';
import type { Latest, RollingStore } from './store.ts';
import { summaryOf, turnsOf, viewOf } from './views.ts';

export type LatestRuns = {
  get(cluster: string): Latest;
  active(): RollingRun[];
  /** Returns the run as it should be displayed, which is paused while its next step cannot be stored. */
  displayed(run: RollingRun): RollingRun;
  /** Whether the cache may differ from the store, because a read or write has failed. */
  needsReload(): boolean;
  reload(): StoreResult<void>;
  /** Stores the run. Fails with `conflict` if it has changed since `basedOn` was read. */
  commit(run: RollingRun, basedOn: Latest): StoreResult<Latest>;
  publish(): void;
};

export type LatestRunsDeps = {
  store: RollingStore;
  clusters: Clusters;
  log: Pick<FastifyBaseLogger, 'error'>;
  now(): number;
};

const NONE: Latest = { run: null, revision: null };
/** Shorter outages of the store, such as a failover, are not shown. */
const STALLED_AFTER_MS = 10 * SECOND_MS;
const STALLED = 'Rollcall cannot write to its database. The run continues when it can.';

export function createLatestRuns({ store, clusters, log, now }: LatestRunsDeps): LatestRuns {
  let byCluster = new Map<string, Latest>();
  const lastFinished = new Map<string, RollingRun>();
  const failedWrites = new Map<string, { firstMs: number; lastMs: number }>();
  let isLoaded = false;
  let needsReload = true;
  /** Reads and writes take turns, so that a slow read cannot replace a newer write in the cache. */
  let queue: Promise<unknown> = Promise.resolve();
  let queuedReload: StoreResult<void> | null = null;
  const enqueue = <T>(task: () => Promise<T>): Promise<T> => {
    const result = queue.then(task);
    queue = result.catch(() => {});
    return result;
  };

  const displayed = (run: RollingRun): RollingRun => {
    const failed = failedWrites.get(run.cluster);
    if (failed === undefined || run.end !== null || run.pause !== null) return run;
    const isStalled =
      failed.lastMs - failed.firstMs >= STALLED_AFTER_MS && now() - failed.lastMs < STALLED_AFTER_MS;
    return isStalled ? { ...run, pause: { kind: 'failure', message: STALLED, atMs: failed.firstMs } } : run;
  };

  /** The ended run that each cluster object has been given. A configuration reload can replace the object. */
  const announced = new WeakMap<object, string>();
  const publish = (): void => {
    if (!isLoaded) return;
    for (const cluster of clusters.all()) {
      const finished = lastFinished.get(cluster.key);
      if (finished !== undefined && announced.get(cluster) !== finished.id) {
        announced.set(cluster, finished.id);
        cluster.showMaintenanceEnd(viewOf(finished));
      }
      const run = byCluster.get(cluster.key)?.run ?? null;
      cluster.showMaintenance(run === null ? null : summaryOf(displayed(run)));
    }
  };

  const load = async (): StoreResult<void> => {
    queuedReload = null;
    const loaded = await store.readLatest();
    needsReload = !loaded.ok;
    if (!loaded.ok) return loaded;
    for (const [cluster, { run }] of loaded.value) {
      if (run === null || (run.end === null && run.id === byCluster.get(cluster)?.run?.id)) continue;
      // The previous run may have ended just before this one started, without this proxy seeing it.
      const finished = run.end === null ? await store.readFinished(cluster) : ok([run]);
      if (finished.ok && finished.value[0] !== undefined) lastFinished.set(cluster, finished.value[0]);
    }
    byCluster = loaded.value;
    isLoaded = true;
    publish();
    return ok(undefined);
  };

  const noteFailedWrite = (cluster: string, reason: string): void => {
    const earlier = failedWrites.get(cluster);
    if (earlier === undefined) log.error({ cluster, reason }, 'a maintenance run could not be recorded');
    failedWrites.set(cluster, { firstMs: earlier?.firstMs ?? now(), lastMs: now() });
  };

  return {
    get: (cluster) => byCluster.get(cluster) ?? NONE,
    active: () => [...byCluster.values()].flatMap(({ run }) => (run?.end === null ? run : [])),
    displayed,
    needsReload: () => needsReload,
    reload: () => (queuedReload ??= enqueue(load)),
    publish,
    async commit(run, basedOn) {
      const cluster = clusters.get(run.cluster);
      const downtime =
        run.end === null || cluster === undefined
          ? []
          : await computeDowntime(cluster, turnsOf(run), run.end.atMs, now);
      return enqueue(async () => {
        const written = await store.write(run, basedOn, downtime);
        if (!written.ok) {
          needsReload = true;
          if (written.error.kind !== 'conflict') noteFailedWrite(run.cluster, written.error.message);
          return written;
        }
        failedWrites.delete(run.cluster);
        byCluster.set(run.cluster, written.value);
        if (run.end !== null) lastFinished.set(run.cluster, run);
        publish();
        return written;
      });
    },
  };
}
