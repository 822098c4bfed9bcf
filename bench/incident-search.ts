/** Measures searches in a year of incidents, through the API of a running Rollcall. */
import { IncidentsResponse } from '../proxy/core/wire/incident.ts';
import { writeIncidents } from './actors/incident-history.ts';
import { CLUSTER_KEY, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';

const BUDGET_MS = 1000;

/** In this order, because a search keeps what it has read. A search without a match reads every incident. */
const SEARCHES = [
  { label: 'first search, a full page of matches', text: 'bastion-2', hasMatches: true },
  { label: 'first search without a match', text: 'no-such-name', hasMatches: false },
  { label: 'next search without a match', text: 'no-other-name', hasMatches: false },
];

await runBenchmark({
  name: 'incident-search',
  summary: 'Time to search a year of incidents for the name of an instance, after a restart.',
  option: ['incidents', 2000],
  async measure(count, scope, progress): Promise<BenchmarkResults> {
    progress(`writing ${figure(count)} incidents`);
    const dataDir = await scope.directory();
    await writeIncidents(dataDir, CLUSTER_KEY, count);
    const { url } = await startRollcall(scope, await startSimulated(scope, 5), { dataDir });
    const results: BenchmarkResults = { budgets: [], tables: [], series: [], notes: [] };
    for (const { label, text, hasMatches } of SEARCHES) {
      const startMs = performance.now();
      const response = await fetch(`${url}/api/incidents?q=${text}`);
      const { items } = IncidentsResponse.parse(await response.json());
      const elapsedMs = performance.now() - startMs;
      if (items.length > 0 !== hasMatches) throw new Error(`"${text}" matched ${items.length} incidents`);
      results.budgets.push({
        metric: `${figure(count)} incidents, ${label}`,
        budget: `under ${figure(BUDGET_MS)} ms`,
        measured: `${figure(elapsedMs)} ms`,
        met: elapsedMs < BUDGET_MS,
      });
      results.series.push({ name: label, unit: 'ms', samples: [elapsedMs] });
    }
    return results;
  },
});
