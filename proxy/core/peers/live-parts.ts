/** Replicates the current cluster state from the leading proxy to its followers. */

import type { ManagedCluster, SharedPart } from '../cluster/cluster.ts';
import type { ManagedClusters } from '../cluster/clusters.ts';
import { monotonicMs as systemMonotonicMs } from '../util/monotonic-clock.ts';
import type { LivePart, PeerDatabase } from './database.ts';
import { readPart } from './read-part.ts';

export type LiveParts = {
  /**
   * Makes this proxy the writer of the shared state, under the ID `run`. The next write includes the full
   * state.
   */
  lead(run: string): void;
  /** Makes this proxy a reader of the shared state. The next read includes the full state. */
  follow(): void;
  /**
   * Makes the next write or read a full one. The table is unlogged, so it is empty after a crash of the
   * database or a switchover.
   */
  resync(): void;
  /** Writes the changed sections of the cluster state to the database. */
  write(): Promise<void>;
  /** Reads the changed sections of the cluster state from the database and applies them. */
  read(): Promise<void>;
};

type ClusterList = Pick<ManagedClusters, 'keys' | 'all'>;

export type LivePartsDeps = {
  clusters: ClusterList;
  database: Pick<PeerDatabase, 'write' | 'read'>;
  /**
   * Called with true when the first cluster falls back to local polling because its shared state is
   * unreadable, and with false when the last one recovers.
   */
  onUnreadable(isUnreadable: boolean): void;
  /** Monotonic clock. */
  monotonicMs?(): number;
};

/** Interval for retrying unreadable state, in case the leader has changed or been upgraded. */
const READ_AGAIN_MS = 10_000;

export function createLiveParts({
  clusters,
  database,
  onUnreadable,
  monotonicMs = systemMonotonicMs,
}: LivePartsDeps): LiveParts {
  /** The run ID while leading, otherwise null. */
  let leading: string | null = null;
  /** The last written value of each section of each cluster's state. */
  let written: Map<string, unknown> | null = null;
  let lastNumber = 0;
  let isResyncDue = false;
  let knownKeys = '';
  /** Clusters whose shared state cannot be parsed. */
  const unreadable = new Set<ManagedCluster>();
  let readAgainAtMs = 0;

  const applyRows = (cluster: ManagedCluster, rows: readonly LivePart[]): void => {
    const parts = rows.map(({ body }) => readPart(body));
    if (parts.includes(null)) {
      if (!unreadable.has(cluster)) cluster.pollWithoutRecording();
      unreadable.add(cluster);
      return;
    }
    if (unreadable.delete(cluster)) cluster.follow();
    for (const part of parts) if (part) cluster.applyShared(part);
  };

  /** Deferred, because a write or read in progress would overwrite the reset. */
  const applyResync = (): void => {
    if (isResyncDue) [written, lastNumber, isResyncDue] = [null, 0, false];
  };

  return {
    resync() {
      isResyncDue = true;
    },
    lead(run) {
      leading = run;
      written = null;
    },
    follow() {
      leading = null;
      lastNumber = 0;
      unreadable.clear();
    },
    async write() {
      const run = leading;
      if (run === null) return;
      applyResync();
      const all = clusters
        .all()
        .flatMap((cluster) => [...cluster.share()].map((part) => ({ cluster: cluster.key, part })));
      const changed = all.filter(({ cluster, part }) => written?.get(nameOf(cluster, part)) !== part.value);
      if (changed.length === 0) return;
      // Flush history first, because a client may request it as soon as it receives a change.
      await Promise.all(clusters.all().map((cluster) => cluster.recorded()));
      const rows = changed.map(({ cluster, part }) => ({
        cluster,
        part: partName(part),
        body: JSON.stringify(part),
      }));
      const result = await database.write(run, rows, written === null);
      if (!result.ok || run !== leading) return;
      written = new Map(all.map(({ cluster, part }) => [nameOf(cluster, part), part.value]));
    },
    async read() {
      applyResync();
      // Read the full state after a cluster is added, because some of its state may have been written
      // earlier.
      const keys = clusters.keys().join(' ');
      if (keys !== knownKeys || (unreadable.size > 0 && monotonicMs() >= readAgainAtMs)) lastNumber = 0;
      knownKeys = keys;
      const isAll = lastNumber === 0;
      const found = await database.read(lastNumber);
      if (!found.ok || leading !== null) return;
      lastNumber = found.value.at(-1)?.number ?? lastNumber;
      const all = clusters.all();
      const hadUnreadable = unreadable.size > 0;
      if (isAll) {
        readAgainAtMs = monotonicMs() + READ_AGAIN_MS;
        for (const cluster of unreadable) if (!all.includes(cluster)) unreadable.delete(cluster);
      }
      const rowsByCluster = Map.groupBy(found.value, ({ cluster }) => cluster);
      for (const cluster of all) {
        const rows = rowsByCluster.get(cluster.key);
        // A cluster with unreadable state recovers only on a full read, because an incremental read may omit
        // the invalid section.
        if (rows !== undefined && (isAll || !unreadable.has(cluster))) applyRows(cluster, rows);
      }
      const hasUnreadable = unreadable.size > 0;
      if (hasUnreadable !== hadUnreadable) onUnreadable(hasUnreadable);
    },
  };
}

const partName = (part: SharedPart): LivePart['part'] =>
  part.kind === 'member' ? `member ${part.url}` : part.kind === 'usage' ? `usage ${part.member}` : part.kind;
const nameOf = (cluster: string, part: SharedPart): string => `${cluster} ${partName(part)}`;
