/** Measures the report of a year and searches in it, through the API of a running Rollcall. */
import { cp } from 'node:fs/promises';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DAY_MS } from '../proxy/core/domain/time.ts';
import { type RecordedVersion, writeIncidents } from './actors/incident-history.ts';
import { CLUSTER_KEY, type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { atMost } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { inScope } from './harness/scope.ts';

const VERSIONS: readonly RecordedVersion[] = ['1.0.0', '1.1.0'];
const MAX = { searchS: 1, reportCpuS: 14, reportMib: 240, stallS: 1.1 };
/** A search without a match reads every incident. */
const SEARCH = '/api/incidents?q=no-such-name';

type RequestCost = { seconds: number; cpuS: number; peakMib: number; stallS: number };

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
  summary:
    'Cost of a report and a search in a year of incidents, next to the built checkout in $BASELINE, if set.',
  option: ['incidents', 2000],
  async measure(count, scope, progress): Promise<BenchmarkResults> {
    const upstream = await startSimulated(scope, 5);
    const [from, to] = [366, 0].map((days) => new Date(Date.now() - days * DAY_MS).toISOString());
    const report = `/api/clusters/${CLUSTER_KEY}/review?from=${from}&to=${to}`;
    const rows: string[][] = [];
    const budgets: BenchmarkResults['budgets'] = [];
    const afterRestart = (
      label: string,
      path: string,
      dataDir: string,
      checkout?: string,
    ): Promise<RequestCost> =>
      inScope(async (own) => {
        progress(label);
        const cost = await costOf(await startRollcall(own, upstream, { dataDir, checkout }), path);
        rows.push([label, ...[cost.seconds, cost.cpuS, cost.peakMib, cost.stallS].map(figure)]);
        return cost;
      });

    for (const version of VERSIONS) {
      const [store, dataDir] = [`history of ${version}`, await scope.directory()];
      progress(`writing ${figure(count)} incidents`);
      await writeIncidents(dataDir, CLUSTER_KEY, count, version);
      const baseline = process.env['BASELINE'];
      // Every baseline can read the oldest history.
      if (baseline && version === VERSIONS[0]) {
        const copy = await scope.directory();
        await cp(dataDir, copy, { recursive: true });
        await afterRestart(`${store}: report by the baseline`, report, copy, resolve(baseline));
      }
      await afterRestart(`${store}: search without stored impacts`, SEARCH, dataDir);
      const search = await afterRestart(`${store}: search`, SEARCH, dataDir);
      const { cpuS, peakMib, stallS } = await afterRestart(`${store}: report`, report, dataDir);
      budgets.push(
        atMost(`${store}: first search after a restart`, search.seconds, MAX.searchS, 's'),
        atMost(`${store}: CPU time of the report`, cpuS, MAX.reportCpuS, 's'),
        atMost(`${store}: memory during the report`, peakMib, MAX.reportMib, 'MiB'),
        atMost(`${store}: slowest /healthz during the report`, stallS, MAX.stallS, 's'),
      );
    }
    const columns = ['', 'time, s', 'CPU time, s', 'peak memory, MiB', 'slowest /healthz, s'];
    return {
      budgets,
      tables: [{ title: `${figure(count)} incidents`, columns, rows }],
      series: [],
      notes: [],
    };
  },
});
