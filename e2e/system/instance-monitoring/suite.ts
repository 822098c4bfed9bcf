// Breaks containers, a storage pool and a daemon on real clusters, and reads the result in a browser, in an
// alert and in the export.

import type { Browser } from '@playwright/test';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { InstancesResponse } from '#core/wire/detail.ts';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { startReal } from '#e2e/clusters/real.ts';
import type { MaybeAvailable, Software } from '#e2e/clusters/software.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { launchChromium } from '../chromium.ts';
import { KEY } from '../cluster-fixture.ts';
import { followCluster } from '../live-view.ts';
import { type Observer, startObserver } from './observer.ts';
import { POOL, type Workload, createWorkload } from './workload.ts';

const OVERVIEW = `/clusters/${KEY}`;
/** Longer than the slowest poll that these tests depend on. */
const TIMEOUT_MS = 90_000;

/** The longest test takes about a minute. */
const TEST_OPTIONS = { timeout: 180_000 };

const soon = <T>(attempt: () => T | Promise<T>): Promise<T> =>
  eventually(attempt, { withinMs: TIMEOUT_MS, pauseMs: 300 });

/** A certificate that is restricted to a project sees fewer operations and events than an admin's. */
type IdentityName = 'admin' | 'restrictedWithProjects';

/** Servers report stops with different events, so those tests always run. These faults run only where listed. */
type ExtraFault = 'killed-daemon' | 'missing-pool' | 'missed-stop';
type Variant = { identity: IdentityName; faults: readonly ExtraFault[] };

export async function describeInstanceMonitoring(
  server: MaybeAvailable<Software>,
  variant: Variant,
): Promise<void> {
  if ('missing' in server) return it.skip(`not here: ${server.missing}`);
  const chromium = await launchChromium();
  if ('missing' in chromium) return it.skip(`not here: ${chromium.missing}`);
  afterAll(() => chromium.browser.close());
  describe(`instance monitoring on ${server.label}`, TEST_OPTIONS, () =>
    defineTests(server, variant, chromium.browser),
  );
}

function defineTests(software: Software, { identity, faults }: Variant, browser: Browser): void {
  let cluster: TestCluster;
  let workload: Workload;
  let rollcall: Observer;
  let startMs = 0;

  const instanceStatuses = async (): Promise<Record<string, string>> => {
    const { value } = InstancesResponse.parse(await rollcall.proxy.ask('/instances'));
    return Object.fromEntries((value ?? []).map(({ name, status }) => [name, status]));
  };
  const allRunning = (): Promise<void> =>
    soon(async () => {
      expect(await instanceStatuses()).toEqual({
        ...Object.fromEntries(['db-1', 'web-1', 'files-1', 'app-1'].map((name) => [name, 'Running'])),
        'never-started': 'Stopped',
      });
      const { level, sentence } = await rollcall.verdict();
      expect(level, sentence).toBe('ok');
    });
  const pageShows = (pattern: RegExp): Promise<string> =>
    soon(async () => {
      const text = await rollcall.pageText();
      expect(text).toMatch(pattern);
      return text;
    });
  const alertShows = (pattern: RegExp, kind: 'began' | 'ended' = 'began'): Promise<void> =>
    soon(() => expect(rollcall.alerts(kind, startMs)).toMatch(pattern));
  const reportShows = (pattern: RegExp): Promise<string> =>
    soon(async () => {
      const report = await rollcall.report(startMs);
      // Markdown escapes punctuation in text from the cluster.
      const text = report.replaceAll('\\', '');
      expect(text).toMatch(pattern);
      return text;
    });

  beforeAll(async () => {
    cluster = await startReal(software, { offlineThresholdS: 11 });
    workload = await createWorkload(cluster);
    rollcall = await startObserver(cluster, cluster[identity], browser);
    await allRunning();
  });
  afterAll(async () => {
    await rollcall?.close();
    await cluster?.close();
  });
  beforeEach(async () => {
    await rollcall.open(OVERVIEW);
    startMs = Date.now();
  });
  // Also repairs the cluster after a failed test, so that the next one starts healthy.
  afterEach(async () => {
    await workload.repair();
    await allRunning();
  });

  it('reports a container whose init was killed', async () => {
    await cluster.killInit({ name: 'db-1' });
    await pageShows(/db-1 stopped (unexpectedly|at .*without a request)/);
    expect(await rollcall.verdict()).toMatchObject({
      level: 'degraded',
      sentence: expect.stringMatching(/db-1 stopped at .*without a request/),
    });
    await alertShows(/db-1 stopped unexpectedly.*without a request/);
    expect(rollcall.messages('began', startMs).at(-1)?.account?.nextStep?.action).toEqual({
      kind: 'start',
      instances: [{ project: 'default', name: 'db-1' }],
    });
    expect(await reportShows(/db-1 stopped without a request/)).not.toContain('No outage was recorded');
    await rollcall.open(`${OVERVIEW}/instances/default/db-1`);
    await pageShows(/without a request/);

    await workload.change('db-1', 'start');
    await alertShows(/db-1/, 'ended');
  });

  it('raises no instance problem for requested stops, an evacuation or a clean restart', async () => {
    const { third } = workload;
    const live = await followCluster(rollcall.proxy.url, KEY);
    for (const force of [false, true]) {
      await workload.change('web-1', 'stop', force);
      await soon(async () => expect(await instanceStatuses()).toMatchObject({ 'web-1': 'Stopped' }));
      await workload.change('web-1', 'start');
      await allRunning();
    }
    await cluster.evacuate(third);
    await soon(async () =>
      expect(await instanceStatuses()).toMatchObject({ 'files-1': 'Stopped', 'app-1': 'Running' }),
    );
    await cluster.restore(third);
    await allRunning();
    await cluster.shutdown(third);
    await alertShows(new RegExp(third));
    expect(rollcall.alerts('began', startMs)).not.toContain('probably still running');
    await cluster.start(third);
    await workload.reaches('files-1', 'Running');
    await allRunning();
    await alertShows(new RegExp(third), 'ended');
    await live.close();

    // The alert about the member names the instances that it ran, but none of them has a problem of its own.
    expect(rollcall.alerts('began', startMs)).not.toMatch(/\b(db|web)-1\b/);
    for (const { account } of rollcall.messages('began', startMs)) {
      expect(account).toBeDefined();
      const stated = [...(account?.open ?? []), ...(account?.ended ?? [])];
      expect(stated.filter(({ subject }) => subject.kind === 'instance')).toEqual([]);
    }
    const problems = live.since(startMs).flatMap(({ view }) => view.snapshot.instanceProblems ?? []);
    expect([...new Set(problems.map(({ name, kind }) => `${name} ${kind}`))]).toEqual([]);
  });

  if (faults.includes('killed-daemon'))
    it('does not claim that instances are down when only their daemon was killed', async () => {
      const { second } = workload;
      const wrong = /went down|instances? (is|are) down|in error|\b0 running/i;
      await workload.killSecond();
      await soon(async () => {
        const { members } = (await rollcall.proxy.cluster()).snapshot;
        expect(members.find(({ server_name }) => server_name === second)?.status).toBe('Offline');
        expect(await instanceStatuses()).toMatchObject({ 'db-1': 'Unknown', 'web-1': 'Unknown' });
      });
      expect(await pageShows(/Probably running\s+db-1\s+web-1/)).not.toMatch(wrong);
      await alertShows(/db-1 and web-1, which are probably still running/);
      expect(rollcall.alerts('began', startMs)).not.toMatch(wrong);
      expect(await reportShows(/probably kept running/)).not.toMatch(wrong);
      expect((await rollcall.proxy.cluster()).snapshot.instanceProblems).toBeUndefined();
    });

  if (faults.includes('missing-pool'))
    it('reports a member that came back without its storage pool', async () => {
      const { third } = workload;
      const unavailable = new RegExp(`${POOL}\\b.* unavailable on ${third}`);
      await cluster.shutdown(third);
      await workload.hidePool();
      await cluster.start(third);
      await pageShows(new RegExp(`pool ${POOL} on ${third} is unavailable`));
      await pageShows(/files-1/);
      await alertShows(unavailable);
      expect(await reportShows(unavailable)).not.toContain('No outage was recorded');
      await rollcall.open('/wall');
      await pageShows(new RegExp(POOL));
    });

  if (faults.includes('missed-stop'))
    it('reports a container that stopped while Rollcall was down', async () => {
      await rollcall.proxy.stop();
      await cluster.killInit({ name: 'web-1' });
      await workload.reaches('web-1', 'Stopped');
      await rollcall.proxy.start();
      await rollcall.open(OVERVIEW);
      await pageShows(/web-1 (is stopped|stopped )/);
      await alertShows(/web-1 is stopped.*cannot tell whether that was requested/);
      await reportShows(/web-1 stopped /);
    });
}
