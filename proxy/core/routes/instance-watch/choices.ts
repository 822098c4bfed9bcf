/** Stores the operators' choices of watched instances. The records also pass them to the other proxies. */

import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { type WatchChoice, createTargetLocator, indexChoices } from '#core/domain/instances/watch-choices.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoreResult, StoredRecord } from '#core/history/store.ts';
import { StoredWatchChoice, WATCH_CHOICE_KIND } from '#core/history/stored/watch-choice.ts';
import { ok } from '#core/util/result.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';

/** An instance also leaves the list during a move, and while the certificate cannot access its project. */
const KEEP_MISSING_MS = 30 * DAY_MS;
const RETRY_DELAY_MS = 2000;

export type WatchChoices = {
  /** Replaces the choices for these instances. Null removes them. */
  set(
    cluster: Cluster,
    instances: readonly MonitoredInstance[],
    choice: Pick<WatchChoice, 'watched' | 'by'> | null,
  ): StoreResult<void>;
  /** Applies the stored choices to the clusters. Retries until the store is readable. */
  load(): Promise<void>;
  /** Call it with each new view of the cluster. */
  follow(cluster: Cluster): void;
  stop(): void;
};

export type WatchChoicesDeps = {
  clusters: Pick<Clusters, 'all'>;
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  log: FastifyBaseLogger;
  now(): number;
};

function recordOf(body: StoredWatchChoice): StoredRecord {
  const { id, atMs, target } = body;
  const untilMs = target.missingSinceMs === undefined ? null : target.missingSinceMs + KEEP_MISSING_MS;
  return { kind: WATCH_CHOICE_KIND, id, atMs, untilMs, body };
}

export function createWatchChoices({ clusters, store, log, now }: WatchChoicesDeps): WatchChoices {
  const parse = createRecordParser(log);
  let stored: readonly StoredWatchChoice[] = [];
  /** The instance list with which each cluster's choices were last compared. */
  const compared = new WeakMap<Cluster, readonly MonitoredInstance[]>();
  const waiting = new Set<Cluster | 'load'>();
  let queue: Promise<unknown> = Promise.resolve();
  let retryTimer: NodeJS.Timeout | undefined;
  let hasStopped = false;

  const choicesOf = ({ key }: Cluster): StoredWatchChoice[] =>
    stored.filter(({ cluster }) => cluster === key);

  /** Runs one task at a time, so that a slow read cannot undo a later write. */
  const enqueue = <T>(task: () => Promise<T>): Promise<T> => {
    const result = queue.then(task);
    queue = result.catch((error: unknown) => log.error({ err: error }, 'could not apply the watch choices'));
    return result;
  };
  const enqueueOnce = async (key: Cluster | 'load', task: () => Promise<unknown>): Promise<void> => {
    if (!waiting.has(key)) {
      waiting.add(key);
      void enqueue(async () => waiting.delete(key) && !hasStopped && task());
    }
    await queue;
  };

  const read = async (): StoreResult<void> => {
    const records = await store.records({ kinds: [WATCH_CHOICE_KIND] });
    clearTimeout(retryTimer);
    if (!records.ok) {
      // The store reports its own failures.
      if (!hasStopped) retryTimer = setTimeout(() => void load(), RETRY_DELAY_MS).unref();
      return records;
    }
    stored = parse(StoredWatchChoice, records.value);
    for (const cluster of clusters.all()) cluster.setWatchChoices(choicesOf(cluster));
    return ok(undefined);
  };
  const load = (): Promise<void> => enqueueOnce('load', read);

  /** Stores the new names of instances, and lets the choices of deleted ones expire. */
  const updateTargets = async (cluster: Cluster): Promise<void> => {
    const choices = choicesOf(cluster);
    // A reload of the configuration can have replaced the cluster object.
    cluster.setWatchChoices(choices);
    const list = cluster.members.instances.annotated();
    const { status, failure } = cluster.view().snapshot.rings.instances;
    // An incomplete list does not show that an instance was deleted.
    if (list === null || status !== 'ok' || failure !== null) return;
    const locate = createTargetLocator(list, now());
    const changed = choices.flatMap((choice) => {
      const target = locate(choice.target);
      return isDeepStrictEqual(target, choice.target) ? [] : recordOf({ ...choice, target });
    });
    for (const record of changed) {
      const { kind, id, atMs } = record;
      // The condition keeps a choice that another proxy has just removed from coming back.
      const written = await store.putRecords([record], now(), { kind, id, atMs });
      if (!written.ok && written.error.kind !== 'conflict') return;
    }
    compared.set(cluster, list);
    if (changed.length > 0) await read();
  };

  const set: WatchChoices['set'] = async (cluster, instances, choice) => {
    const current = await read();
    if (!current.ok) return current;
    const atMs = now();
    const replaced = instances.flatMap(indexChoices(choicesOf(cluster)));
    const locate = createTargetLocator(cluster.members.instances.lastKnown(), atMs);
    const added = instances.flatMap(({ project, name, uuid, createdAtMs }) => {
      const target = locate({ project, name, createdAtMs, ...(uuid !== undefined && { uuid }) });
      return choice === null ? [] : { id: randomUUID(), cluster: cluster.key, target, ...choice, atMs };
    });
    const written = await store.putRecords(
      [...replaced.map((each) => ({ ...recordOf(each), untilMs: atMs })), ...added.map(recordOf)],
      atMs,
    );
    if (!written.ok) return written;
    stored = [...stored.filter((each) => !replaced.includes(each)), ...added];
    cluster.setWatchChoices(choicesOf(cluster));
    return written;
  };

  return {
    set: (...request) => enqueue(() => set(...request)),
    load,
    follow(cluster) {
      const hasChoices = stored.some((each) => each.cluster === cluster.key);
      if (hasChoices && compared.get(cluster) !== cluster.members.instances.annotated())
        void enqueueOnce(cluster, () => updateTargets(cluster));
    },
    stop() {
      hasStopped = true;
      clearTimeout(retryTimer);
    },
  };
}
