/**
 * Playwright fixtures. Each test gets its own simulated clusters, a real proxy configured for them, and a
 * page.
 */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base, type BrowserContextOptions, type TestInfo } from '@playwright/test';
import type { Sim } from '../proxy/sim/sim.ts';
import type { TestCluster } from './clusters/cluster.ts';
import { startLxd } from './clusters/lxd.ts';
import { collectBrowserErrors, expectNoLeakedValuesIn } from './fixtures/browser-errors.ts';
import { IS_CI } from './fixtures/ci.ts';
import {
  closeClusters,
  startClusters,
  type Certificate,
  type ClusterPlans,
  type Clusters,
  type TestProxyConfig,
} from './fixtures/clusters.ts';
import { dashboardOf, type Dashboard } from './fixtures/dashboard.ts';
import { type HistoryPlan, writeHistory } from './fixtures/history.ts';
import { createReusableProxy, type ReusableProxy, type Rollcall } from './fixtures/rollcall.ts';
import { type SingleSignOn, startSingleSignOn } from './fixtures/single-sign-on.ts';
import { whyNoChromium } from './packages/chromium.ts';
import { mountSmallDisk, type SmallDisk } from './system/small-disk.ts';

export { expect } from '@playwright/test';
export { accessSettings, loginPageOf, openAs } from './fixtures/login.ts';
export { logInAtProvider } from './fixtures/single-sign-on.ts';
export { expectAccessible, expectAccessibleInBothThemes } from './fixtures/accessibility.ts';
export { checkedStep, expectNoLeakedValues } from './fixtures/browser-errors.ts';
export { qualifiedName } from '../proxy/core/domain/instances/instance-name.ts';
export type { Sim } from '../proxy/sim/sim.ts';
export { sendRequest } from '../proxy/sim/testing/client.ts';
export { holdableClock } from '../proxy/sim/testing/holdable-clock.ts';
export type { Dashboard } from './fixtures/dashboard.ts';
export { startUnenrolledCluster } from './fixtures/enrollment.ts';
export { readClipboard } from './fixtures/clipboard.ts';
export { awaitKeyboard, keyboardOf, pressAll } from './fixtures/keyboard.ts';
export { type InputDevice, keysOn, mouseOn } from './fixtures/input-device.ts';
export {
  expectNoOverlap,
  expectInside,
  expectNoHorizontalScroll,
  expectVirtualized,
  scrollTopOf,
} from './fixtures/layout.ts';
export { expectNoInjectedMarkup } from './fixtures/markup.ts';
export { simulateOutage } from './fixtures/outage.ts';
export { startOtherSite } from './fixtures/other-site.ts';
export { colorsOf, hasOutline, recordText } from './fixtures/observe.ts';
export { whyMissing } from './packages/needs.ts';
export { whyNoLxd } from './system/lxd-available.ts';
export { whyNoSmallDisk } from './system/small-disk.ts';
export { recordRequests } from './fixtures/requests.ts';
export { argumentsIn } from './fixtures/shell.ts';
export {
  type TimelineRange,
  countDomChanges,
  timeInUrl,
  openTimeline,
  laneCoordinates,
  visibleRange,
  rangeInUrl,
  rangeQuery,
  timelineOf,
} from './fixtures/timeline.ts';
export { fingersOn } from './fixtures/touch.ts';

/** Options for `test.use()`. */
type Options = {
  /**
   * The clusters to simulate, by name. Defaults to a three-member cluster named prod. If empty, the proxy
   * runs the demo.
   */
  plans: ClusterPlans;
  /** The interval between member polls. */
  beatMs: number;
  /** The proxy's client certificate. Defaults to `restricted`. */
  certificate: Certificate;
  /** Enables cluster actions. */
  acting: boolean;
  /** The member that the proxy takes for its own host. */
  runsOn: string | undefined;
  /** Additional proxy configuration. */
  settings: Readonly<Record<string, unknown>>;
  /** Ignores console errors for failed requests. */
  failedRequestsExpected: boolean;
};

type Fixtures = {
  clusters: Clusters;
  /** The first cluster. */
  sim: Sim;
  rollcall: Rollcall;
  board: Dashboard;
  /** Opens a page in a separate browser context. */
  newVisitor(options?: BrowserContextOptions): Promise<Dashboard>;
  browserInstalled: void;
  allClosed: void;
};

export const test = base.extend<Options & Fixtures, { proxySeat: ReusableProxy }>({
  proxySeat: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
    async ({}, use) => {
      const proxy = await createReusableProxy();
      await use(proxy);
      await proxy.close();
    },
    { scope: 'worker' },
  ],

  /** Comes before the first fixture that starts the browser. */
  browserInstalled: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
    async ({}, use, testInfo) => {
      const missing = whyNoChromium();
      // The reporter that fails on a skipped test is not enough, because --reporter replaces it.
      if (missing !== undefined && IS_CI) throw new Error(missing);
      testInfo.skip(missing !== undefined, missing);
      await use();
    },
    { auto: true },
  ],

  /** The browser is reused by the next test, so close any pages that this test left open. */
  allClosed: [
    async ({ browser }, use) => {
      await use();
      await Promise.all(browser.contexts().map((context) => context.close()));
    },
    { auto: true },
  ],

  plans: [{ prod: { members: 3, speed: 10 } }, { option: true }],
  beatMs: [1000, { option: true }],
  certificate: ['restricted', { option: true }],
  acting: [false, { option: true }],
  runsOn: [undefined, { option: true }],
  settings: [{}, { option: true }],
  failedRequestsExpected: [false, { option: true }],

  async clusters({ plans }, use) {
    const clusters = await startClusters(plans);
    await use(clusters);
    await closeClusters(clusters);
  },

  async sim({ clusters }, use) {
    const [first] = clusters.values();
    if (first === undefined) throw new Error('The sim fixture is not available in demo mode.');
    await use(first);
  },

  async rollcall({ proxySeat, clusters, beatMs, certificate, acting, runsOn, settings }, use, testInfo) {
    const config = { clusters, beatMs, certificate, acting, runsOn, more: settings };
    await withRollcall(proxySeat, config, use, testInfo);
  },

  async baseURL({ rollcall }, use) {
    await use(rollcall.url);
  },

  async context({ context, failedRequestsExpected }, use) {
    const errors = collectBrowserErrors(context, failedRequestsExpected);
    await use(context);
    base.expect(errors).toEqual([]);
    await expectNoLeakedValuesIn(context);
  },

  async board({ page }, use) {
    await use(dashboardOf(page));
  },

  async newVisitor({ browser, failedRequestsExpected }, use) {
    const errors: (readonly string[])[] = [];
    await use(async (options) => {
      const context = await browser.newContext(options);
      errors.push(collectBrowserErrors(context, failedRequestsExpected));
      return dashboardOf(await context.newPage());
    });
    base.expect(errors.flat()).toEqual([]);
  },
});

/** A `test` with single sign-on. Open Rollcall at `publicUrl`. */
export const singleSignOnTest = test.extend<{ singleSignOn: SingleSignOn; publicUrl: string }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async singleSignOn({}, use) {
    const singleSignOn = await startSingleSignOn();
    await use(singleSignOn);
    await singleSignOn.close();
  },

  async settings({ singleSignOn }, use) {
    await use(singleSignOn.settings);
  },

  async publicUrl({ singleSignOn, rollcall }, use) {
    singleSignOn.forwardTo(rollcall.url);
    await use(singleSignOn.publicUrl);
  },
});

/** The data gap between the generated history and the start of the test. */
const NOT_RUNNING_MS = 10 * 60_000;

/** The minimum that LXD accepts. Heartbeats are then twice as frequent as by default. */
const OFFLINE_THRESHOLD_S = 11;

/** A `test` with a real three-member LXD cluster named prod. */
export const realTest = test.extend<{ real: TestCluster }>({
  beatMs: 2000,

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async real({}, use) {
    const cluster = await startLxd({ offlineThresholdS: OFFLINE_THRESHOLD_S });
    await use(cluster);
    await cluster.close();
  },

  async rollcall({ proxySeat, real, beatMs, certificate }, use, testInfo) {
    const clusters = new Map([['prod', real]]);
    await withRollcall(proxySeat, { clusters, beatMs, certificate }, use, testInfo);
  },
});

/** A `test` whose proxy stores its history on a small disk that the test can fill. */
export const diskTest = test.extend<{ disk: SmallDisk }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async disk({}, use) {
    const disk = await mountSmallDisk();
    await use(disk);
    await disk.close();
  },

  async rollcall({ clusters, disk, beatMs, certificate }, use, testInfo) {
    // A reused proxy process would prevent unmounting the disk.
    const proxy = await createReusableProxy();
    await withRollcall(proxy, { clusters, beatMs, certificate, more: { data: disk.path } }, use, testInfo);
    await proxy.close();
  },
});

/** A `test` whose proxy starts with generated history. */
export const historyTest = test.extend<{ past: HistoryPlan; dataDir: string }>({
  past: [{ members: 60, days: 30 }, { option: true }],

  async dataDir({ past }, use) {
    const dir = await mkdtemp(join(tmpdir(), 'rollcall-past-'));
    await writeHistory(dir, past, Date.now() - NOT_RUNNING_MS);
    await use(dir);
    await rm(dir, { recursive: true, force: true });
  },

  async rollcall({ proxySeat, clusters, dataDir, beatMs, certificate }, use, testInfo) {
    await withRollcall(proxySeat, { clusters, beatMs, certificate, more: { data: dataDir } }, use, testInfo);
  },
});

async function withRollcall(
  proxy: ReusableProxy,
  settings: TestProxyConfig,
  use: (rollcall: Rollcall) => Promise<void>,
  testInfo: TestInfo,
): Promise<void> {
  const run = await proxy.run(settings);
  await use(run.rollcall);
  if (testInfo.status !== testInfo.expectedStatus) {
    await testInfo.attach('rollcall.log', { body: run.output(), contentType: 'text/plain' });
  }
  await run.close();
}
