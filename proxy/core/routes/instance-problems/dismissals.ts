/**
 * Stores the dismissals of problems. The stored record passes a dismissal to the polling proxy, which
 * then ends the problem in history.
 */

import type { FastifyBaseLogger } from 'fastify';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { StoredDismissal } from '#core/history/stored/instance-problem.ts';

const RECORD_KIND = 'instance-dismissal';
/** The record is needed only until a proxy has recorded the end of the problem. */
const RETENTION_MS = 30 * DAY_MS;
const RETRY_DELAY_MS = 2000;

export type Dismissals = {
  /** `problem` is a `problemId`, a `disruptionId` or the ID of a failed backup's operation. */
  add(cluster: Cluster, problem: string, by: string | null): StoreResult<void>;
  /** Applies the stored dismissals to the clusters. Retries until the store is readable. */
  load(): Promise<void>;
  stop(): void;
};

export type DismissalsDeps = {
  clusters: Clusters;
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  log: FastifyBaseLogger;
  now(): number;
};

export function createDismissals({ clusters, store, log, now }: DismissalsDeps): Dismissals {
  const parse = createRecordParser(log);
  let retryTimer: NodeJS.Timeout | undefined;
  let hasStopped = false;
  return {
    async add(cluster, problem, by) {
      const body = { cluster: cluster.key, problem, by };
      const atMs = now();
      const id = `${body.cluster}/${body.problem}`;
      const written = await store.putRecords(
        [{ kind: RECORD_KIND, id, atMs, untilMs: atMs + RETENTION_MS, body }],
        atMs,
      );
      if (written.ok) cluster.dismissProblems([body]);
      return written;
    },
    stop() {
      hasStopped = true;
      clearTimeout(retryTimer);
    },
    load: async function load() {
      const records = await store.records({ kinds: [RECORD_KIND] });
      clearTimeout(retryTimer);
      if (!records.ok) {
        // The store reports its own failures.
        if (!hasStopped) retryTimer = setTimeout(() => void load(), RETRY_DELAY_MS).unref();
        return;
      }
      const dismissals = parse(StoredDismissal, records.value);
      for (const cluster of clusters.all())
        cluster.dismissProblems(dismissals.filter((each) => each.cluster === cluster.key));
    },
  };
}
