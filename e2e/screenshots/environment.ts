/**
 * The screenshot environment: a real three-member LXD cluster, a Rollcall that monitors it, and a browser.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium, type Page } from '@playwright/test';
import { fullBrowser } from '../fixtures/full-browser.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { startLxd } from '../clusters/lxd.ts';
import { startRestartableProxy, type RestartableProxy } from '../system/restartable-proxy.ts';
import { nameMembers } from './name-members.ts';
import { environmentOf } from '../clusters/environment.ts';

export const CLUSTER = 'prod-eu';

export type ScreenshotEnvironment = {
  cluster: TestCluster;
  watch: RestartableProxy;
  page: Page;
  url: string;
};

const STARTED_MS = 12_000;
/** Longer than LXD needs to detect a failure or recover from it. */
const TIMEOUT_MS = 90_000;

export async function withEnvironment(
  work: (environment: ScreenshotEnvironment) => Promise<void>,
): Promise<void> {
  const undo: (() => Promise<unknown>)[] = [];
  try {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-screenshots-'));
    undo.push(() => rm(cwd, { recursive: true, force: true }));
    const cluster = await startLxd();
    undo.push(() => cluster.close());
    await nameMembers(cluster);
    // Wait for LXD's startup operations to drop out of the operation list.
    await sleep(STARTED_MS);
    const env = { LXD_CLUSTER_NAME: CLUSTER, ...environmentOf(cluster) };
    const watch = await startRestartableProxy({ key: CLUSTER, cwd, env });
    undo.push(() => watch.stop());
    const browser = await chromium.launch(fullBrowser);
    undo.push(() => browser.close());
    const page = await browser.newPage({ deviceScaleFactor: 1, timezoneId: 'UTC' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await work({ cluster, watch, page, url: watch.url });
  } finally {
    for (const step of undo.toReversed()) await step();
  }
}
