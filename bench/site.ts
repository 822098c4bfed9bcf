/** Measures Rollcall's memory and CPU, and the traffic of pages that stay open, on a site with 1,000 instances and CI jobs. */

import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type Socket, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright';
import { LAPTOP } from '../e2e/fixtures/long-names.ts';
import { MINUTE_MS, SECOND_MS } from '../proxy/core/domain/time.ts';
import { startBrowser } from './actors/browser.ts';
import { CLUSTER_KEY, type RollcallActor, startConfigured } from './actors/rollcall.ts';
import { SITE_MEMBER, runJobs, startSite } from './actors/simulated-site.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults, BudgetCheck } from './harness/report.ts';
import type { Scope } from './harness/scope.ts';
import { meanOf } from './harness/statistics.ts';

type Traffic = { MB: number; requests: number };

const PAGES = [
  { label: 'instance list', path: 'instances', unit: 'MB', budget: 0.7 },
  { label: "member's page", path: `members/${SITE_MEMBER}`, unit: 'requests', budget: 15 },
] as const;

const COSTS = [
  { cost: 'memory', unit: 'MiB' },
  { cost: 'CPU', unit: '% of a core' },
] as const;
type Costs = Record<(typeof COSTS)[number]['cost'], number>;
const MAX_COST_RATIO = 1.1;

/** Lets the pages load their code, and Rollcall read the addresses of the instances. */
const SETTLE_MS = 30_000;

/** Relays connections to `url`, and adds what it sends back to `traffic`. That includes headers and the stream. */
async function startMeter(scope: Scope, url: URL, traffic: Traffic): Promise<string> {
  const sockets = new Set<Socket>();
  const relay = createServer((client) => {
    const server = connect(Number(url.port), url.hostname);
    server.on('data', ({ length }) => (traffic.MB += length / 1e6));
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      sockets.add(from);
      from.on('error', () => to.destroy()).pipe(to);
    }
  });
  await once(relay.listen(0, url.hostname), 'listening');
  scope.own({
    async close() {
      for (const socket of sockets) socket.destroy();
      await once(relay.close(), 'close');
    },
  });
  const address = relay.address();
  if (address === null || typeof address === 'string') throw new Error('the meter has no port');
  return `http://${url.hostname}:${address.port}`;
}

/** Returns a function that reads the page's traffic since its last call. */
async function openMetered(
  scope: Scope,
  browser: Browser,
  url: string,
  path: string,
): Promise<() => Traffic> {
  const traffic: Traffic = { MB: 0, requests: 0 };
  const origin = await startMeter(scope, new URL(url), traffic);
  const page = scope.own(await browser.newPage({ viewport: LAPTOP }));
  page.on('request', () => (traffic.requests += 1));
  await page.goto(`${origin}/clusters/${CLUSTER_KEY}/${path}`);
  await page.getByRole('table', { name: 'Instances' }).waitFor();
  return () => {
    const sinceLast = { ...traffic };
    Object.assign(traffic, { MB: 0, requests: 0 });
    return sinceLast;
  };
}

async function measureMinute(rollcall: RollcallActor): Promise<Costs> {
  const [startMs, startCpuS] = [performance.now(), rollcall.cpuSeconds()];
  const sizes: number[] = [];
  for (let second = 1; second <= MINUTE_MS / SECOND_MS; second += 1) {
    await sleep(Math.max(0, startMs + second * SECOND_MS - performance.now()));
    sizes.push(rollcall.residentBytes());
  }
  const seconds = (performance.now() - startMs) / SECOND_MS;
  return { memory: meanOf(sizes) / 2 ** 20, CPU: (100 * (rollcall.cpuSeconds() - startCpuS)) / seconds };
}

function costBudgets(costs: Record<Version, Costs[]>): BudgetCheck[] {
  return COSTS.map(({ cost, unit }) => {
    const meanFor = (version: Version): number => meanOf(costs[version].map((each) => each[cost]));
    const ratio = meanFor('current') / meanFor('baseline');
    return {
      metric: cost,
      budget: `at most ${MAX_COST_RATIO} x ${figure(meanFor('baseline'))} ${unit}`,
      measured: `${ratio.toFixed(2)} x, ${figure(meanFor('current'))} ${unit}`,
      met: ratio <= MAX_COST_RATIO,
    };
  });
}

await runBenchmark({
  name: 'site',
  summary:
    "Memory, CPU and traffic with an open instance list and a member's page, 1,000 instances and a CI job every 10 s.",
  option: ['minutes', 4],
  async measure(minutes, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    const { config, largest } = await startSite(scope);
    await runJobs(scope, largest);
    const browser = await startBrowser(scope);
    const rollcalls = await Promise.all(
      VERSIONS.map(async (version) => {
        const dataDir = await scope.directory();
        await writeFile(join(dataDir, 'rollcall.yaml'), config, { mode: 0o600 });
        return { version, ...(await startConfigured(scope, { checkout: checkouts[version], dataDir })) };
      }),
    );
    const meters: { label: string; version: Version; read(): Traffic; samples: Traffic[] }[] = [];
    for (const { label, path } of PAGES)
      for (const { version, url } of rollcalls)
        meters.push({ label, version, read: await openMetered(scope, browser, url, path), samples: [] });
    await sleep(SETTLE_MS);
    for (const meter of meters) meter.read();
    const costs: Record<Version, Costs[]> = { baseline: [], current: [] };
    for (let minute = 1; minute <= minutes; minute += 1) {
      progress(`minute ${minute} of ${minutes}`);
      await Promise.all(rollcalls.map(async (each) => costs[each.version].push(await measureMinute(each))));
      for (const meter of meters) meter.samples.push(meter.read());
    }
    const samplesOf = (label: string, version: Version, unit: keyof Traffic): number[] =>
      meters
        .flatMap((each) => (each.label === label && each.version === version ? each.samples : []))
        .map((each) => each[unit]);
    const budgets = PAGES.map(({ label, unit, budget }): BudgetCheck => {
      const mean = meanOf(samplesOf(label, 'current', unit));
      return {
        metric: `${label}: ${unit} per minute`,
        budget: `at most ${budget}`,
        measured: `${figure(mean)} (baseline ${figure(meanOf(samplesOf(label, 'baseline', unit)))})`,
        met: mean <= budget,
      };
    });
    const notes = meters.map(
      ({ label, version, samples }) =>
        `${label}, ${version}, by minute: ${samples.map(({ MB, requests }) => `${figure(MB)} MB in ${requests} requests`).join(', ')}`,
    );
    const costNotes = VERSIONS.map(
      (version) =>
        `${version}, by minute: ${costs[version].map(({ memory, CPU }) => `${figure(memory)} MiB at ${figure(CPU)}%`).join(', ')}`,
    );
    return { budgets: [...costBudgets(costs), ...budgets], notes: [...costNotes, ...notes] };
  },
});
