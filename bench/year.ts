/** Measures the report of a year and searches in it, through the API of a running Rollcall. */

import { setTimeout as sleep } from 'node:timers/promises';
import { DAY_MS } from '../proxy/core/domain/time.ts';
import { INCIDENTS, SEARCH, writeIncidents } from './actors/incident-history.ts';
import { CLUSTER_KEY, type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { type Comparison, compared } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { runRounds } from './harness/rounds.ts';
import { inScope } from './harness/scope.ts';

type RequestCost = { seconds: number; cpuS: number; peakMib: number; stallS: number };
type Sample = Record<'search' | 'report', RequestCost>;

async function secondsFor(url: string): Promise<number> {
  const startMs = performance.now();
  const response = await fetch(url, { headers: { connection: 'close' } });
  const body = await response.text();
  if (!response.ok) throw new Error(`${url}: ${body}`);
  return (performance.now() - startMs) / 1000;
}

async function costOf({ url, cpuSeconds, residentBytes }: RollcallActor, path: string): Promise<RequestCost> {
  const startS = cpuSeconds();
  let [peakMib, stallS] = [0, 0];
  const request = secondsFor(url + path);
  while ((await Promise.race([request, sleep(100)])) === undefined) {
    stallS = Math.max(stallS, await secondsFor(`${url}/healthz`));
    peakMib = Math.max(peakMib, residentBytes() / 2 ** 20);
  }
  return { seconds: await request, cpuS: cpuSeconds() - startS, peakMib, stallS };
}

await runBenchmark({
  name: 'year',
  summary: `Cost of the first search and report after a restart, in a year of ${INCIDENTS} incidents.`,
  option: ['rounds', 3],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    const upstream = await startSimulated(scope, 5);
    const [from, to] = [366, 0].map((days) => new Date(Date.now() - days * DAY_MS).toISOString());
    const report = `/api/clusters/${CLUSTER_KEY}/review?from=${from}&to=${to}`;
    const contenders: { name: Version; measure(): Promise<Sample> }[] = [];
    for (const name of VERSIONS) {
      const dataDir = await scope.directory();
      const afterRestart = (path: string): Promise<RequestCost> =>
        inScope(async (own) =>
          costOf(await startRollcall(own, upstream, { dataDir, checkout: checkouts[name] }), path),
        );
      progress(`${name}: writing the incidents`);
      await writeIncidents(dataDir, CLUSTER_KEY, INCIDENTS);
      // The first search stores what each incident affected.
      await afterRestart(SEARCH);
      contenders.push({
        name,
        measure: async () => ({ search: await afterRestart(SEARCH), report: await afterRestart(report) }),
      });
    }
    const samples: Record<Version, Sample[]> = { baseline: [], current: [] };
    const check = (label: string, unit: string, request: keyof Sample, cost: keyof RequestCost): Comparison =>
      compared(label, unit, (version) => samples[version].map((each) => each[request][cost]));
    const budgets = await runRounds(rounds, progress, async () => {
      for (const { name, measure } of contenders) samples[name].push(await measure());
      return [
        check('time of a search without a match', 's', 'search', 'seconds'),
        check('CPU time of the report', 's', 'report', 'cpuS'),
        check('peak memory during the report', 'MiB', 'report', 'peakMib'),
        check('slowest /healthz during the report', 's', 'report', 'stallS'),
      ];
    });
    return { budgets, notes: [] };
  },
});
