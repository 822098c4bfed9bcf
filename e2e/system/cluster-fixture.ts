/** A real cluster and a proxy, observed through the proxy's stream. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestCluster } from '../clusters/cluster.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startLxd } from '../clusters/lxd.ts';
import { startProxy, type ProxyProcess } from '../proxy-process.ts';
import { followCluster, type LiveView } from './live-view.ts';
import { isHealthy } from './view-assertions.ts';

/** The default name of a cluster that is configured through the environment. */
export const KEY = 'lxd';

export type ClusterFixture = {
  cluster: TestCluster;
  proxy: ProxyProcess;
  live: LiveView;
  /** Environment variables for a proxy of this cluster. Uses all endpoints by default. */
  settings(endpoints?: readonly string[]): Record<string, string>;
  /** An empty directory, removed at the end. */
  newDir(): Promise<string>;
  /** Waits until all members are Online and reachable. Every scenario starts and ends in this state. */
  settled(): Promise<void>;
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

  return {
    cluster,
    proxy,
    live,
    settings,
    newDir,
    async settled() {
      await live.until(isHealthy(cluster.memberNames), { what: 'a healthy cluster' });
    },
    close,
  };
}
