/** All clusters that Rollcall serves: those of the settings, also when these change while it runs. */
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { systemClock } from '../clock.ts';
import { toDay } from '../config/certificates.ts';
import type { ClusterConfig } from '../config/config.ts';
import { type Cluster, type ClusterDeps, type ServedCluster, openCluster } from './cluster.ts';
import { createSpacing } from './polling/spacing.ts';
import { type ClusterViews, createClusterViews } from './state/cluster-views.ts';

/** The clusters as everybody sees them who reads them, in the order of the settings. */
export type Clusters = {
  keys(): string[];
  all(): readonly Cluster[];
  get(key: string): Cluster | undefined;
  /** Tells of each new view, with the step that leads to it, and of each cluster that is gone. */
  listen: ClusterViews['listen'];
};

export type ServedClusters = Omit<Clusters, 'all'> & {
  all(): readonly ServedCluster[];
  /** Begins to poll and record them; those that come later are polled at once. */
  start(): void;
  /** As `start`, after another Rollcall did so. */
  takeOver: ServedCluster['takeOver'];
  /** Polls them no more: shows what another Rollcall tells of them. */
  follow(): void;
  /** Serves the clusters that the settings have now: opens new ones, closes those that are gone, reaches the others as it is said now. */
  take(next: readonly ClusterConfig[]): Promise<void>;
  /** The clock of this machine was set forward by so much, or back where it is below 0. */
  clockSet(byMs: number): void;
  /** Ends the polling, and writes down what is left, unless that takes too long. What is known of them stays. */
  stop(): Promise<void>;
  /** Ends the connections to them, when nobody asks them anything any more. */
  close(): Promise<void>;
};

/** What is not written by then is found again by the next run. */
const STOP_WITHIN_MS = 1500;

/** `lastChangeId`: with which numbers of changes go on. */
export async function openClusters(
  first: readonly ClusterConfig[],
  { lastChangeId, ...shared }: Omit<ClusterDeps, 'views' | 'spacing'> & { lastChangeId: number },
): Promise<ServedClusters> {
  const views = createClusterViews(lastChangeId);
  const deps = { ...shared, views, spacing: createSpacing(systemClock) };
  const { log } = deps;
  const open = new Map<string, ServedCluster>();
  let begin: ((cluster: ServedCluster) => unknown) | undefined;

  const arrange = (keys: readonly string[]): void => {
    for (const key of keys) {
      const cluster = open.get(key);
      if (cluster === undefined) continue;
      open.delete(key);
      open.set(key, cluster);
    }
  };

  const add = async (config: ClusterConfig): Promise<void> => {
    const cluster = await openCluster(config, deps);
    open.set(config.key, cluster);
    begin?.(cluster);
  };

  const remove = async (key: string): Promise<void> => {
    const cluster = open.get(key);
    open.delete(key);
    await cluster?.remove();
  };

  const change = async (cluster: ServedCluster, next: ClusterConfig): Promise<void> => {
    const before = cluster.config();
    cluster.label(next.labels);
    if (isReachedOtherwise(before, next)) {
      await remove(next.key);
      await add(next);
      log.info({ cluster: next.key, endpoints: next.endpoints }, 'the cluster has other addresses now');
    } else if (hasOtherCertificates(before, next)) {
      cluster.use(next);
      tellCertificates(before, next, log);
    }
  };

  await Promise.all(first.map(add));
  arrange(first.map(({ key }) => key));

  return {
    keys: () => [...open.keys()],
    all: () => [...open.values()],
    get: (key) => open.get(key),
    listen: views.listen,
    start() {
      begin = (cluster) => cluster.start();
      for (const cluster of open.values()) cluster.start();
    },
    async takeOver(run, canRead) {
      const takeOver = (cluster: ServedCluster): Promise<void> => cluster.takeOver(run, canRead);
      begin = takeOver;
      await Promise.all([...open.values()].map(takeOver));
    },
    follow() {
      begin = (cluster) => cluster.follow();
      for (const cluster of open.values()) cluster.follow();
    },
    async take(next) {
      const keys = next.map(({ key }) => key);
      for (const key of [...open.keys()].filter((each) => !keys.includes(each))) {
        await remove(key);
        log.info({ cluster: key }, 'the settings no longer name this cluster: it is no longer shown');
      }
      for (const config of next) {
        const cluster = open.get(config.key);
        if (cluster !== undefined) await change(cluster, config);
        else {
          await add(config);
          log.info({ cluster: config.key }, 'the settings name another cluster: it is shown from now on');
        }
      }
      arrange(keys);
    },
    clockSet(byMs) {
      for (const cluster of open.values()) cluster.clockSet(byMs);
    },
    async stop() {
      const giveUp = new AbortController();
      const late = pause(STOP_WITHIN_MS, undefined, { signal: giveUp.signal }).catch(() => {});
      await Promise.race([Promise.all([...open.values()].map((cluster) => cluster.stop())), late]);
      giveUp.abort();
    },
    async close() {
      await Promise.all([...open.values()].map((cluster) => cluster.close()));
    },
  };
}

const isReachedOtherwise = (a: ClusterConfig, b: ClusterConfig): boolean =>
  !isDeepStrictEqual([a.endpoints, a.members], [b.endpoints, b.members]);

const hasOtherCertificates = (a: ClusterConfig, b: ClusterConfig): boolean =>
  (['clientCertPem', 'clientKeyPem', 'serverFingerprint'] as const).some((field) => a[field] !== b[field]) ||
  !isDeepStrictEqual([a.authority, a.actions], [b.authority, b.actions]);

function tellCertificates(before: ClusterConfig, next: ClusterConfig, log: ClusterDeps['log']): void {
  const { key: cluster } = next;
  if (before.serverFingerprint !== next.serverFingerprint) {
    log.warn(
      { cluster, before: before.serverFingerprint, after: next.serverFingerprint },
      'the settings accept another certificate of the cluster',
    );
  }
  if (before.clientCertPem !== next.clientCertPem) {
    log.info({ cluster, validUntil: toDay(next.clientCertNotAfterMs) }, 'a new client certificate is in use');
  }
  if (before.actions?.clientCertPem !== next.actions?.clientCertPem) {
    const told = next.actions === undefined ? 'actions are off' : 'actions have a new client certificate';
    log.info({ cluster }, told);
  }
}
