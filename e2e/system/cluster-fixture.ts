/** A real cluster and a proxy, observed through both the proxy's stream and direct LXD polls. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestCluster } from '../clusters/cluster.ts';
import { startLxd } from '../clusters/lxd.ts';
import { connectTo } from '../contract/https.ts';
import { followCluster, type LiveView } from './live-view.ts';
import { observeLxd, type LxdObserver } from './lxd-observer.ts';
import { startProxy, type ProxyProcess } from '../proxy-process.ts';
import { isHealthy } from './view-assertions.ts';
import { environmentOf } from '../clusters/environment.ts';

/** The default name of a cluster that is configured through the environment. */
export const KEY = 'lxd';

export type ClusterFixture = {
  cluster: TestCluster;
  proxy: ProxyProcess;
  live: LiveView;
  truth: LxdObserver;
  /** Environment variables for a proxy of this cluster. Uses all endpoints by default. */
  settings(endpoints?: readonly string[]): Record<string, string>;
  /** An empty directory, removed at the end. */
  newDir(): Promise<string>;
  /** Waits until all members are Online and reachable. Every scenario starts and ends in this state. */
  settled(): Promise<void>;
  followers(): Promise<string[]>;
  setOfflineThreshold(seconds: number): Promise<void>;
  close(): Promise<void>;
};

export async function startClusterFixture(): Promise<ClusterFixture> {
  const undo: (() => Promise<unknown>)[] = [];
  const close = async () => {
    for (const step of undo.splice(0).toReversed()) await step();
  };
  try {
    return await setUp(undo, close);
  } catch (error) {
    await close();
    throw error;
  }
}

/** Pushes a cleanup step to `undo` for each resource. */
async function setUp(undo: (() => Promise<unknown>)[], close: () => Promise<void>): Promise<ClusterFixture> {
  const home = await mkdtemp(join(tmpdir(), 'rollcall-system-'));
  undo.push(() => rm(home, { recursive: true, force: true }));
  const cluster = await startLxd();
  undo.push(() => cluster.close());
  const settings = (endpoints = cluster.endpoints) => ({
    ...environmentOf({ endpoints, files: cluster.files }),
    // The most verbose level, because tests search the log for secrets.
    ROLLCALL_LOG_LEVEL: 'trace',
  });
  const newDir = () => mkdtemp(join(home, 'run-'));
  const proxy = await startProxy({ cwd: await newDir(), env: settings() });
  undo.push(() => proxy.stop());
  const live = await followCluster(proxy.url, KEY);
  undo.push(() => live.close());
  const truth = observeLxd(cluster);
  undo.push(() => truth.close());

  return {
    cluster,
    proxy,
    live,
    truth,
    settings,
    newDir,
    async settled() {
      await live.until(isHealthy(cluster.memberNames), { what: 'a healthy cluster' });
    },
    async followers() {
      const leader = await cluster.leader();
      return cluster.memberNames.filter((name) => name !== leader);
    },
    async setOfflineThreshold(seconds) {
      const client = connectTo(cluster.endpoints[0] ?? '', cluster.admin);
      const json = { config: { 'cluster.offline_threshold': String(seconds) } };
      const { status } = await client.ask('/1.0', { method: 'PATCH', json });
      await client.close();
      if (status !== 200) throw new Error(`LXD rejected the offline threshold: HTTP ${status}`);
    },
    close,
  };
}
