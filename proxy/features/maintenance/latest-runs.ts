/** Caches the newest run of each cluster, and publishes it in the cluster's snapshot. */

import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { Clusters } from '#core/cluster/clusters.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { StoreResult } from '#core/history/store.ts';
import { err, ok } from '#core/util/result.ts';
import { computeDowntime } from './checks/downtime.ts';
import { movesOwnInstance } from './own-move.ts';
import type { RevisionMarks } from './revision-marks.ts';
import { type RollingRun, currentMember } from './run.ts';
import type { Latest, RollingStore } from './store.ts';
import { transition } from './transition.ts';
import { summaryOf, turnsOf, viewOf } from './views.ts';

/** Must be pure, because it is applied again whenever the stored run changes. */
type RunChange = (run: RollingRun) => RollingRun;

export type LatestRuns = {
  get(cluster: string): Latest;
  active(): RollingRun[];
  /** Returns the run as it should be displayed, which is paused while its next step cannot be stored,
   * and ready only while this proxy keeps confirming that. */
  displayed(run: RollingRun): RollingRun;
  /** Whether the cache may differ from the store, because a read or write has failed. */
  needsReload(): boolean;
  reload(): StoreResult<void>;
  /** Stores the run. Fails with `conflict` if it has changed since `basedOn` was read. */
  commit(run: RollingRun, basedOn: Latest): StoreResult<Latest>;
  /** Applies a change that stops the run at once, and stores it as soon as possible. */
  impose(run: RollingRun, change: RunChange): void;
  /** Whether an imposed change is not stored yet. */
  isUnsaved(cluster: string): boolean;
  /** Whether the latest write of the run failed. */
  hasFailedWrite(cluster: string): boolean;
  saveImposed(): Promise<void>;
  confirmReady(cluster: string, isReady: boolean): void;
  publish(): void;
};

export type LatestRunsDeps = {
  store: RollingStore;
  marks: RevisionMarks;
  clusters: Clusters;
  log: Pick<FastifyBaseLogger, 'error'>;
  now(): number;
};

const NONE: Latest = { run: null, revision: null };
/** Shorter outages of the store, such as a failover, are not shown. */
const STALLED_AFTER_MS = 10 * SECOND_MS;
const CONFIRMATION_MS = 10 * SECOND_MS;
const RESTORED = {
  kind: 'consent-lapsed',
  reason: 'The history appears to be restored from a copy, so this run may be outdated.',
} as const;
const CONFLICT = err({ kind: 'conflict', message: 'the run has changed since it was read' } as const);
const STALLED = 'Rollcall cannot write to its database. The run continues when it can.';

export function createLatestRuns({ store, marks, clusters, log, now }: LatestRunsDeps): LatestRuns {
  let byCluster = new Map<string, Latest>();
  const lastFinished = new Map<string, RollingRun>();
  const failedWrites = new Map<string, { firstMs: number; lastMs: number }>();
  /** The changes that `byCluster` includes and the store does not. */
  const imposed = new Map<string, RunChange[]>();
  const confirmedAtMs = new Map<string, number>();
  let isSaving = false;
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

  const get = (cluster: string): Latest => byCluster.get(cluster) ?? NONE;

  /** Caches a stored run, with the imposed changes that still have an effect on it. */
  const cache = (cluster: string, stored: Latest): void => {
    const run = stored.run && (imposed.get(cluster) ?? []).reduce((each, change) => change(each), stored.run);
    if (isDeepStrictEqual(run, stored.run)) imposed.delete(cluster);
    byCluster.set(cluster, { ...stored, run });
    if (run !== null && run.end !== null) lastFinished.set(cluster, run);
  };

  const withConfirmation = (run: RollingRun): RollingRun => {
    const member = currentMember(run);
    if (run.end !== null || run.hold !== null || member?.step !== 'ready') return run;
    const isConfirmed = Math.abs(now() - (confirmedAtMs.get(run.cluster) ?? -Infinity)) < CONFIRMATION_MS;
    return isConfirmed ? run : { ...run, hold: { reason: null, sinceMs: member.stepSinceMs } };
  };

  const displayed = (latest: RollingRun): RollingRun => {
    const run = withConfirmation(latest);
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
    byCluster = new Map();
    for (const cluster of new Set([...loaded.value.keys(), ...imposed.keys()]))
      cache(cluster, loaded.value.get(cluster) ?? NONE);
    const atMs = now();
    for (const [cluster, stored] of loaded.value) {
      // The mark stays until the pause is stored, so that a restart detects the copy again.
      if (stored.run === null || !marks.isRestored(cluster, stored)) marks.note(cluster, stored);
      else impose(stored.run, (run) => transition(run, RESTORED, atMs));
    }
    isLoaded = true;
    publish();
    return ok(undefined);
  };

  const noteFailedWrite = (cluster: string, reason: string): void => {
    const earlier = failedWrites.get(cluster);
    if (earlier === undefined) log.error({ cluster, reason }, 'a maintenance run could not be recorded');
    failedWrites.set(cluster, { firstMs: earlier?.firstMs ?? now(), lastMs: now() });
  };

  const commit: LatestRuns['commit'] = async (run, basedOn) => {
    const key = run.cluster;
    const cluster = clusters.get(key);
    const downtime =
      run.end === null || cluster === undefined
        ? []
        : await computeDowntime(cluster, turnsOf(run), run.end.atMs, now);
    return enqueue(async () => {
      const included = imposed.get(key) ?? [];
      // An imposed change has no revision, so the store cannot detect this conflict.
      if (included.length > 0 && (run.id !== basedOn.run?.id || !isDeepStrictEqual(basedOn, get(key))))
        return CONFLICT;
      const written = await store.write(run, basedOn, downtime);
      if (!written.ok) {
        needsReload = true;
        if (written.error.kind !== 'conflict') noteFailedWrite(key, written.error.message);
        return written;
      }
      failedWrites.delete(key);
      marks.note(key, written.value, movesOwnInstance(written.value.run, clusters.get(key)));
      imposed.set(key, imposed.get(key)?.slice(included.length) ?? []);
      cache(key, written.value);
      publish();
      return written;
    });
  };

  const saveImposed = async (): Promise<void> => {
    if (isSaving) return;
    isSaving = true;
    try {
      for (const latest of [...imposed.keys()].map(get))
        if (latest.run !== null) await commit(latest.run, latest);
    } catch (error) {
      log.error({ err: error }, 'a maintenance run could not be recorded');
    }
    isSaving = false;
  };

  const impose: LatestRuns['impose'] = ({ cluster, id }, change) => {
    const guarded: RunChange = (run) => (run.id === id ? change(run) : run);
    const latest = get(cluster);
    const run = latest.run && guarded(latest.run);
    if (run === null || isDeepStrictEqual(run, latest.run)) return;
    imposed.set(cluster, [...(imposed.get(cluster) ?? []), guarded]);
    byCluster.set(cluster, { ...latest, run });
    if (run.end !== null) lastFinished.set(cluster, run);
    publish();
    void saveImposed();
  };

  return {
    get,
    active: () => [...byCluster.values()].flatMap(({ run }) => (run?.end === null ? run : [])),
    displayed,
    needsReload: () => needsReload,
    reload: () => (queuedReload ??= enqueue(load)),
    publish,
    commit,
    impose,
    isUnsaved: (cluster) => imposed.has(cluster),
    hasFailedWrite: (cluster) => failedWrites.has(cluster),
    saveImposed,
    confirmReady(cluster, isReady) {
      if (isReady) confirmedAtMs.set(cluster, now());
      else confirmedAtMs.delete(cluster);
      publish();
    },
  };
}
