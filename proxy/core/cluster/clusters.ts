/** Manages the set of configured clusters, which can change at runtime. */

import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { toDay } from '../config/certificates.ts';
import type { ClusterConfig } from '../config/config.ts';
import { systemClock } from '../util/clock.ts';
import type { Cluster, ManagedCluster } from './cluster.ts';
import { type ClusterDeps, openCluster } from './open-cluster.ts';
import { createSpacing } from './polling/spacing.ts';
import { type ClusterViews, createClusterViews } from './state/cluster-views.ts';

/** Read access to the clusters, in configuration order. */
export type Clusters = {
  keys(): string[];
  all(): readonly Cluster[];
  get(key: string): Cluster | undefined;
  /** Subscribes to new views, with their deltas, and to cluster removals. */
  listen: ClusterViews['listen'];
};

export type ManagedClusters = Omit<Clusters, 'all'> & {
  all(): readonly ManagedCluster[];
  /** Starts polling and recording. Clusters that are added later start immediately. */
  start(): void;
  /** Starts polling and recording in place of another proxy. */
  takeOver: ManagedCluster['takeOver'];
  /** Stops polling and serves the state shared by another proxy. */
  follow(): void;
  /** Applies a new cluster list: opens added clusters, closes removed ones and updates the rest. */
  reconfigure(next: readonly ClusterConfig[]): Promise<void>;
  /** Handles a jump of the system clock. `byMs` is negative for a backward jump. */
  onClockJump(byMs: number): void;
  /** Stops polling and flushes pending history writes, with a timeout. The last state remains readable. */
  stop(): Promise<void>;
  /** Closes the connections. Call it after the last request has finished. */
  close(): Promise<void>;
};

/**
 * How long shutdown waits for history writes. Changes that are not written in time are detected again after
 * the next start.
 */
const STOP_TIMEOUT_MS = 1500;

/** Opens all configured clusters. New changes get IDs above `lastChangeId`. */
export async function openClusters(
  first: readonly ClusterConfig[],
  { lastChangeId, ...shared }: Omit<ClusterDeps, 'views' | 'spacing'> & { lastChangeId: number },
): Promise<ManagedClusters> {
  const views = createClusterViews(lastChangeId);
  const deps = { ...shared, views, spacing: createSpacing(systemClock) };
  const { log } = deps;
  const open = new Map<string, ManagedCluster>();
  let startCluster: ((cluster: ManagedCluster) => unknown) | undefined;

  const arrange = (keys: readonly string[]): void => {
    for (const key of keys) {
      const cluster = open.get(key);
      if (cluster === undefined) continue;
      open.delete(key);
      open.set(key, cluster);
    }
  };

  const add = async (
    config: ClusterConfig,
    reloadedAtMs: number | undefined,
    onLoaded?: () => void,
  ): Promise<void> => {
    const cluster = await openCluster(config, { ...deps, reloadedAtMs }, onLoaded);
    open.set(config.key, cluster);
    startCluster?.(cluster);
  };

  const remove = async (key: string): Promise<void> => {
    const cluster = open.get(key);
    open.delete(key);
    await cluster?.remove();
  };

  /** The cluster is listed and polled throughout. Otherwise a slow store would make it look removed. */
  const reopen = async (cluster: ManagedCluster, next: ClusterConfig): Promise<void> => {
    await cluster.stopRecording();
    let removal: Promise<void> | undefined;
    await add(next, deps.now(), () => void (removal = cluster.remove()));
    await removal;
  };

  const change = async (cluster: ManagedCluster, next: ClusterConfig): Promise<void> => {
    const before = cluster.config();
    cluster.setOptions(next);
    if (haveEndpointsChanged(before, next)) {
      await reopen(cluster, next);
      log.info({ cluster: next.key, endpoints: next.endpoints }, 'cluster endpoints changed');
    } else if (before.name !== next.name) {
      await reopen(cluster, next);
      log.info({ cluster: next.key, before: before.name, after: next.name }, 'cluster renamed');
    } else if (haveCertificatesChanged(before, next)) {
      cluster.use(next);
      logCertificateChanges(before, next, log);
    }
  };

  await Promise.all(first.map((config) => add(config, deps.reloadedAtMs)));
  arrange(first.map(({ key }) => key));

  return {
    keys: () => [...open.keys()],
    all: () => [...open.values()],
    get: (key) => open.get(key),
    listen: views.listen,
    start() {
      startCluster = (cluster) => cluster.start();
      for (const cluster of open.values()) cluster.start();
    },
    async takeOver(run, canRead) {
      const takeOver = (cluster: ManagedCluster): Promise<void> => cluster.takeOver(run, canRead);
      startCluster = takeOver;
      await Promise.all([...open.values()].map(takeOver));
    },
    follow() {
      startCluster = (cluster) => cluster.follow();
      for (const cluster of open.values()) cluster.follow();
    },
    async reconfigure(next) {
      const keys = next.map(({ key }) => key);
      for (const key of [...open.keys()].filter((each) => !keys.includes(each))) {
        await remove(key);
        log.info({ cluster: key }, 'cluster removed from the configuration');
      }
      for (const config of next) {
        const cluster = open.get(config.key);
        if (cluster !== undefined) await change(cluster, config);
        else {
          await add(config, deps.now());
          log.info({ cluster: config.key }, 'cluster added to the configuration');
        }
      }
      arrange(keys);
    },
    onClockJump(byMs) {
      for (const cluster of open.values()) cluster.onClockJump(byMs);
    },
    async stop() {
      const giveUp = new AbortController();
      const late = pause(STOP_TIMEOUT_MS, undefined, { signal: giveUp.signal }).catch(() => {});
      await Promise.race([Promise.all([...open.values()].map((cluster) => cluster.stop())), late]);
      giveUp.abort();
    },
    async close() {
      await Promise.all([...open.values()].map((cluster) => cluster.close()));
    },
  };
}

const haveEndpointsChanged = (a: ClusterConfig, b: ClusterConfig): boolean =>
  !isDeepStrictEqual([a.endpoints, a.members], [b.endpoints, b.members]);

const haveCertificatesChanged = (a: ClusterConfig, b: ClusterConfig): boolean =>
  (['clientCertPem', 'clientKeyPem', 'serverFingerprint'] as const).some((field) => a[field] !== b[field]) ||
  !isDeepStrictEqual([a.authority, a.actions, a.metrics], [b.authority, b.actions, b.metrics]);

function logCertificateChanges(before: ClusterConfig, next: ClusterConfig, log: ClusterDeps['log']): void {
  const { key: cluster } = next;
  if (before.serverFingerprint !== next.serverFingerprint) {
    log.warn(
      { cluster, before: before.serverFingerprint, after: next.serverFingerprint },
      'the configuration pins a different cluster certificate',
    );
  }
  if (before.clientCertPem !== next.clientCertPem) {
    log.info({ cluster, validUntil: toDay(next.clientCertNotAfterMs) }, 'a new client certificate is in use');
  }
  if (before.actions?.clientCertPem !== next.actions?.clientCertPem) {
    const message =
      next.actions === undefined ? 'actions are disabled' : 'a new actions certificate is in use';
    log.info({ cluster }, message);
  }
}
