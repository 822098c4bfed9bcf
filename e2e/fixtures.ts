/** `test` with a world of its own for each: simulated clusters, a real proxy that shows only them, and a page of it. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base, type BrowserContextOptions, type TestInfo } from '@playwright/test';
import type { Sim } from '../proxy/sim/sim.ts';
import type { TestCluster } from './clusters/cluster.ts';
import { startLxd } from './clusters/lxd.ts';
import { boardOf, type Board } from './fixtures/board.ts';
import {
  closeClusters,
  startClusters,
  type Certificate,
  type ClusterPlans,
  type Clusters,
  type ProxySettings,
} from './fixtures/clusters.ts';
import { collectComplaints, expectNoSlipsIn } from './fixtures/complaints.ts';
import { type PastPlan, writePast } from './fixtures/past.ts';
import { makeProxySeat, type ProxySeat, type Rollcall } from './fixtures/rollcall.ts';
import { type SingleSignOn, startSingleSignOn } from './fixtures/single-sign-on.ts';
import { mountSmallDisk, type SmallDisk } from './system/small-disk.ts';

export { expect } from '@playwright/test';
export { accessSettings, logInPageOf, openAs } from './fixtures/access.ts';
export { logInAtProvider } from './fixtures/single-sign-on.ts';
export { expectAccessible } from './fixtures/accessibility.ts';
export { checkedStep, expectNoSlips } from './fixtures/complaints.ts';
export type { Sim } from '../proxy/sim/sim.ts';
export { holdableClock } from '../proxy/sim/testing/holdable-clock.ts';
export type { Board } from './fixtures/board.ts';
export { startStrangeCluster } from './fixtures/enrolment.ts';
export { pasted } from './fixtures/clipboard.ts';
export { awaitKeyboard, keyboardOf, pressAll } from './fixtures/keyboard.ts';
export { type Hand, keysOn, mouseOn } from './fixtures/hand.ts';
export { expectApart, expectInside, expectNoSidewaysScroll, scrollTopOf } from './fixtures/layout.ts';
export { expectNoMarkupOfOthers } from './fixtures/markup.ts';
export { goAndComeBack } from './fixtures/absence.ts';
export { startOtherSite } from './fixtures/other-site.ts';
export { coloursOf, hasOutline, recordText } from './fixtures/observe.ts';
export { whyNoLxd } from './system/lxd-here.ts';
export { whyNoSmallDisk } from './system/small-disk.ts';
export { recordRequests } from './fixtures/requests.ts';
export { argumentsIn } from './fixtures/shell.ts';
export {
  type Stretch,
  countDrawn,
  momentIn,
  openTimeline,
  placeOn,
  shownOn,
  stretchIn,
  stretchQuery,
  timelineOf,
} from './fixtures/timeline.ts';
export { fingersOn } from './fixtures/touch.ts';

/** What `test.use()` takes. */
type Options = {
  /** The clusters to simulate by name; one of three members, called prod, unless told. None: the demo. */
  plans: ClusterPlans;
  /** From one roll call to the next. */
  beatMs: number;
  /** What the proxy may see of the clusters: what Rollcall asks for unless told. */
  certificate: Certificate;
  /** Whether whoever looks may have the clusters do something. */
  acting: boolean;
  /** What else the proxy is set to. */
  settings: Readonly<Record<string, unknown>>;
  /** For tests in which requests of the page must fail. */
  failedRequestsExpected: boolean;
};

type Fixtures = {
  clusters: Clusters;
  /** The first cluster. */
  sim: Sim;
  rollcall: Rollcall;
  board: Board;
  /** Another browser, as it were: nothing in common with the first but the proxy. */
  newVisitor(options?: BrowserContextOptions): Promise<Board>;
  allClosed: void;
};

export const test = base.extend<Options & Fixtures, { proxySeat: ProxySeat }>({
  proxySeat: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads from the pattern what a fixture depends on
    async ({}, use) => {
      const seat = await makeProxySeat();
      await use(seat);
      await seat.close();
    },
    { scope: 'worker' },
  ],

  /** The browser goes on to the next test, and with it all pages that a test opened and did not close. */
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
  settings: [{}, { option: true }],
  failedRequestsExpected: [false, { option: true }],

  async clusters({ plans }, use) {
    const clusters = await startClusters(plans);
    await use(clusters);
    await closeClusters(clusters);
  },

  async sim({ clusters }, use) {
    const [first] = clusters.values();
    if (first === undefined) throw new Error('The demo has a cluster that nobody else can control.');
    await use(first);
  },

  async rollcall({ proxySeat, clusters, beatMs, certificate, acting, settings }, use, testInfo) {
    const asked = { clusters, beatMs, certificate, acting, more: settings };
    await withRollcall(proxySeat, asked, use, testInfo);
  },

  async baseURL({ rollcall }, use) {
    await use(rollcall.url);
  },

  async context({ context, failedRequestsExpected }, use) {
    const complaints = collectComplaints(context, failedRequestsExpected);
    await use(context);
    base.expect(complaints).toEqual([]);
    await expectNoSlipsIn(context);
  },

  async board({ page }, use) {
    await use(boardOf(page));
  },

  async newVisitor({ browser, failedRequestsExpected }, use) {
    const complaints: (readonly string[])[] = [];
    await use(async (options) => {
      const context = await browser.newContext(options);
      complaints.push(collectComplaints(context, failedRequestsExpected));
      return boardOf(await context.newPage());
    });
    base.expect(complaints.flat()).toEqual([]);
  },
});

/** `test` in which people log in by a provider, at `publicUrl`. */
export const singleSignOnTest = test.extend<{ singleSignOn: SingleSignOn; publicUrl: string }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads from the pattern what a fixture depends on
  async singleSignOn({}, use) {
    const singleSignOn = await startSingleSignOn();
    await use(singleSignOn);
    await singleSignOn.close();
  },

  async settings({ singleSignOn }, use) {
    await use(singleSignOn.settings);
  },

  async publicUrl({ singleSignOn, rollcall }, use) {
    singleSignOn.leadTo(rollcall.url);
    await use(singleSignOn.publicUrl);
  },
});

/** For so long before the test, nobody looked. */
const NOT_RUNNING_MS = 10 * 60_000;

/** The least that LXD takes: heartbeats come twice as often as by default. */
const OFFLINE_THRESHOLD_S = 11;

/** `test` on a cluster of three real LXD daemons, called prod. */
export const realTest = test.extend<{ real: TestCluster }>({
  beatMs: 2000,

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads from the pattern what a fixture depends on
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

/** `test` with a proxy that keeps what it remembers on a disk of its own, which can be filled. */
export const diskTest = test.extend<{ disk: SmallDisk }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads from the pattern what a fixture depends on
  async disk({}, use) {
    const disk = await mountSmallDisk();
    await use(disk);
    await disk.close();
  },

  async rollcall({ clusters, disk, beatMs, certificate }, use, testInfo) {
    // A process that goes on would keep the disk from being taken away.
    const seat = await makeProxySeat();
    await withRollcall(seat, { clusters, beatMs, certificate, more: { data: disk.path } }, use, testInfo);
    await seat.close();
  },
});

/** `test` with a proxy that remembers what others have lived through. */
export const pastTest = test.extend<{ past: PastPlan; dataDir: string }>({
  past: [{ members: 60, days: 30 }, { option: true }],

  async dataDir({ past }, use) {
    const dir = await mkdtemp(join(tmpdir(), 'rollcall-past-'));
    await writePast(dir, past, Date.now() - NOT_RUNNING_MS);
    await use(dir);
    await rm(dir, { recursive: true, force: true });
  },

  async rollcall({ proxySeat, clusters, dataDir, beatMs, certificate }, use, testInfo) {
    await withRollcall(proxySeat, { clusters, beatMs, certificate, more: { data: dataDir } }, use, testInfo);
  },
});

async function withRollcall(
  seat: ProxySeat,
  settings: ProxySettings,
  use: (rollcall: Rollcall) => Promise<void>,
  testInfo: TestInfo,
): Promise<void> {
  const run = await seat.run(settings);
  await use(run.rollcall);
  if (testInfo.status !== testInfo.expectedStatus) {
    await testInfo.attach('rollcall.log', { body: run.output(), contentType: 'text/plain' });
  }
  await run.close();
}
