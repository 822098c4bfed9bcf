/** Replicates the current cluster state from the leading proxy to its followers. */

import type { ManagedCluster, SharedPart } from '../cluster/cluster.ts';
import type { ManagedClusters } from '../cluster/clusters.ts';
import { VERSION } from '../util/version.ts';
import type { LivePart, PeerDatabase } from './database.ts';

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
  /** Called when this proxy starts to poll because the leader runs another version, and when it stops. */
  onVersionMismatch(differs: boolean): void;
};

/** Rows from this version need no validation. Rows from other versions are ignored. */
const isOwnPart = (body: unknown): body is SharedPart =>
  typeof body === 'object' && body !== null && 'version' in body && body.version === VERSION;

export function createLiveParts({ clusters, database, onVersionMismatch }: LivePartsDeps): LiveParts {
  /** The run ID while leading, otherwise null. */
  let leading: string | null = null;
  /** The last written value of each section of each cluster's state. */
  let written: Map<string, unknown> | null = null;
  let lastNumber = 0;
  let isResyncDue = false;
  let knownKeys = '';
  /** The clusters that this follower polls itself. */
  let polled = new Set<ManagedCluster>();

  /** A new leader replaces all rows at once, so they have one version, and none is missed after a mismatch. */
  const applyRows = (cluster: ManagedCluster, rows: readonly LivePart[]): void => {
    const parts = rows.map(({ body }): unknown => JSON.parse(body));
    if (!parts.every(isOwnPart)) {
      if (!polled.has(cluster)) cluster.pollWithoutRecording();
      polled.add(cluster);
      return;
    }
    if (polled.delete(cluster)) cluster.follow();
    for (const part of parts) cluster.applyShared(part);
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
      polled.clear();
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
        body: JSON.stringify({ ...part, version: VERSION }),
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
      if (keys !== knownKeys) lastNumber = 0;
      knownKeys = keys;
      const found = await database.read(lastNumber);
      if (!found.ok || leading !== null) return;
      lastNumber = found.value.at(-1)?.number ?? lastNumber;
      const didDiffer = polled.size > 0;
      polled = new Set(clusters.all().filter((cluster) => polled.has(cluster)));
      const rowsByCluster = Map.groupBy(found.value, ({ cluster }) => cluster);
      for (const cluster of clusters.all()) {
        const rows = rowsByCluster.get(cluster.key);
        if (rows !== undefined) applyRows(cluster, rows);
      }
      const differs = polled.size > 0;
      if (differs !== didDiffer) onVersionMismatch(differs);
    },
  };
}

const partName = (part: SharedPart): LivePart['part'] =>
  part.kind === 'member' ? `member ${part.url}` : part.kind === 'usage' ? `usage ${part.member}` : part.kind;
const nameOf = (cluster: string, part: SharedPart): string => `${cluster} ${partName(part)}`;
