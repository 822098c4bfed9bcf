// Breaks containers, a storage pool and a daemon on real clusters, and reads the result in a browser, in an
// alert and in the export.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { InstancesResponse } from '../../proxy/wire/detail.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { startReal } from '../clusters/real.ts';
import { eventually } from '../contract/eventually.ts';
import { launchChromium } from './chromium.ts';
import { KEY } from './cluster-fixture.ts';
import { type Observer, startObserver } from './instance-monitoring/observer.ts';
import { POOL, type Workload, createWorkload } from './instance-monitoring/workload.ts';
import { followCluster } from './live-view.ts';

const OVERVIEW = `/clusters/${KEY}`;
const ANY_INSTANCE = /\b(db|web|files|app)-1\b/;
/** Longer than the slowest poll that these tests depend on. */
const TIMEOUT_MS = 90_000;

const soon = <T>(attempt: () => T | Promise<T>): Promise<T> =>
  eventually(attempt, { withinMs: TIMEOUT_MS, pauseMs: 300 });

/** A certificate that is restricted to a project sees fewer operations and events, so both kinds are used. */
const SERVERS = [
  { title: 'LXD', software: await findLxd(), identity: 'restrictedWithProjects' },
  { title: 'Incus 6', software: await findIncus(6), identity: 'restrictedWithProjects' },
  { title: 'Incus 7', software: await findIncus(7), identity: 'admin' },
] as const;

const chromium = await launchChromium();
afterAll(() => ('browser' in chromium ? chromium.browser.close() : undefined));

describe.each(SERVERS)('instance monitoring on $title', ({ software, identity }) => {
  if ('missing' in software || 'missing' in chromium) {
    const reasons = [software, chromium].flatMap((each) => ('missing' in each ? each.missing : []));
    it.skip(`not here: ${reasons.join('; ')}`);
    return;
  }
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
    rollcall = await startObserver(cluster, cluster[identity], chromium.browser);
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
  afterEach(allRunning);

  it('reports a container whose init was killed', async () => {
    const stopped = /db-1 stopped at .*without a request/;
    await cluster.killInit({ name: 'db-1' });
    await pageShows(stopped);
    expect(await rollcall.verdict()).toMatchObject({ level: 'degraded' });
    await alertShows(stopped);
    expect(await reportShows(stopped)).not.toContain('No outage was recorded');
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
    await cluster.start(third);
    await workload.reaches('files-1', 'Running');
    await allRunning();
    await alertShows(new RegExp(third), 'ended');
    await live.close();

    expect(rollcall.alerts('began', startMs)).not.toMatch(ANY_INSTANCE);
    const problems = live.since(startMs).flatMap(({ view }) => view.snapshot.instanceProblems ?? []);
    expect([...new Set(problems.map(({ name, kind }) => `${name} ${kind}`))]).toEqual([]);
  });

  it('does not claim that instances are down when only their daemon was killed', async () => {
    const { second } = workload;
    const wrong = /went down|instances? (is|are) down|in error|\b0 running/i;
    await cluster.kill(second);
    await soon(async () => {
      const { members } = (await rollcall.proxy.cluster()).snapshot;
      expect(members.find(({ server_name }) => server_name === second)?.status).toBe('Offline');
      expect(await instanceStatuses()).toMatchObject({ 'db-1': 'Unknown', 'web-1': 'Unknown' });
    });
    expect(await pageShows(/probably still running/)).not.toMatch(wrong);
    await alertShows(/probably still running/);
    expect(rollcall.alerts('began', startMs)).not.toMatch(wrong);
    expect(await reportShows(/probably still running/)).not.toMatch(wrong);
    expect((await rollcall.proxy.cluster()).snapshot.instanceProblems).toBeUndefined();
    await cluster.start(second);
  });

  it('reports a member that came back without its storage pool', async () => {
    const { third } = workload;
    const unavailable = new RegExp(`${POOL}\\b.* unavailable on ${third}`);
    await cluster.shutdown(third);
    await workload.hidePool(third);
    await cluster.start(third);
    await pageShows(unavailable);
    await pageShows(/files-1/);
    await alertShows(unavailable);
    expect(await reportShows(unavailable)).not.toContain('No outage was recorded');
    await rollcall.open('/wall');
    await pageShows(new RegExp(POOL));

    // A daemon retries the pool only once a minute.
    await cluster.stop(third);
    await workload.returnPool(third);
    await cluster.start(third);
  });

  it('reports a container that stopped while Rollcall was down', async () => {
    const stopped = /web-1 stopped /;
    await rollcall.proxy.stop();
    await cluster.killInit({ name: 'web-1' });
    await workload.reaches('web-1', 'Stopped');
    await rollcall.proxy.start();
    await rollcall.open(OVERVIEW);
    await pageShows(stopped);
    await alertShows(stopped);
    await reportShows(stopped);
    await workload.change('web-1', 'start');
  });
});
