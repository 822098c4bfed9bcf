/**
 * The screenshot environment: a real three-member LXD cluster, a Rollcall that monitors it, and a browser.
 */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium, type Page } from '@playwright/test';
import type { TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startLxd } from '../clusters/lxd.ts';
import { fullBrowser } from '../fixtures/full-browser.ts';
import { startRestartableProxy } from '../system/restartable-proxy.ts';
import { nameMembers } from './name-members.ts';

export const CLUSTER = 'prod-eu';

export type ScreenshotEnvironment = {
  page: Page;
  url: string;
};

const STARTED_MS = 12_000;
/** Longer than LXD needs to detect a failure or recover from it. */
const TIMEOUT_MS = 90_000;

type Defer = (cleanup: () => Promise<unknown>) => void;

/** Runs the deferred cleanups in reverse order, even if `work` fails. */
export async function withCleanup(work: (defer: Defer) => Promise<void>): Promise<void> {
  const cleanups: (() => Promise<unknown>)[] = [];
  try {
    await work((cleanup) => cleanups.push(cleanup));
  } finally {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  }
}

export async function openPage(defer: Defer): Promise<Page> {
  const browser = await chromium.launch(fullBrowser);
  defer(() => browser.close());
  const page = await browser.newPage({ deviceScaleFactor: 1, timezoneId: 'UTC' });
  page.setDefaultTimeout(TIMEOUT_MS);
  return page;
}

/** `prepare` runs before Rollcall starts, so its changes do not appear in the history. */
export const withEnvironment = (
  work: (environment: ScreenshotEnvironment) => Promise<void>,
  prepare?: (cluster: TestCluster) => Promise<void>,
): Promise<void> =>
  withCleanup(async (defer) => {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-screenshots-'));
    defer(() => rm(cwd, { recursive: true, force: true }));
    const cluster = await startLxd();
    defer(() => cluster.close());
    await nameMembers(cluster);
    await prepare?.(cluster);
    // Wait for LXD's startup operations to drop out of the operation list.
    await sleep(STARTED_MS);
    const files = await writeFiles(cwd, cluster.restrictedWithProjects, cluster.serverCertPem);
    const env = { LXD_CLUSTER_NAME: CLUSTER, ...environmentOf({ endpoints: cluster.endpoints, files }) };
    const watch = await startRestartableProxy({ key: CLUSTER, cwd, env });
    defer(() => watch.stop());
    await work({ page: await openPage(defer), url: watch.url });
  });
