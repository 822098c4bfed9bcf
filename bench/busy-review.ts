/** Measures what short-lived instances add to the cost of reviewing a month. */

import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import { MINUTE_MS, SECOND_MS } from '../proxy/core/domain/time.ts';
import { MONTH_MS, type SiteRecording, readSiteRecording, writeMonth } from './actors/job-history.ts';
import { CLUSTER_KEY, type RollcallActor, startConfigured, startRollcall } from './actors/rollcall.ts';
import { SITE_RACK, WHOLE_JOB, runJobs, startSite } from './actors/simulated-site.ts';
import { startSimulated } from './actors/upstream.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { type Scope, inScope } from './harness/scope.ts';
import { meanOf } from './harness/statistics.ts';

const JOBS = 30_000;
/** The measured ratio of 3.5, with 15% headroom. */
const MAX_RATIO = 4;
/** Lets Rollcall read the instances and connect to the events. */
const SETTLE_MS = 30 * SECOND_MS;
const INCIDENT_DEADLINE_MS = 10 * MINUTE_MS;

const IncidentList = z.object({ items: z.array(z.unknown()) });

async function read(url: string): Promise<unknown> {
  const response = await fetch(url, { headers: { connection: 'close' } });
  if (!response.ok) throw new Error(`${url}: ${await response.text()}`);
  return response.json();
}

async function waitForIncident({ url }: RollcallActor, state: 'open' | 'resolved'): Promise<void> {
  const deadlineAtMs = Date.now() + INCIDENT_DEADLINE_MS;
  const list = `${url}/api/incidents?cluster=${CLUSTER_KEY}&state=${state}`;
  while (IncidentList.parse(await read(list)).items.length === 0) {
    if (Date.now() > deadlineAtMs) throw new Error(`timed out waiting for an incident to be ${state}`);
    await sleep(SECOND_MS);
  }
}

async function recordSite(scope: Scope, checkout: string): Promise<SiteRecording> {
  const dataDir = await scope.directory();
  const { config, largest } = await startSite(scope);
  await writeFile(join(dataDir, 'rollcall.yaml'), config, { mode: 0o600 });
  const rollcall = await startConfigured(scope, { checkout, dataDir });
  await sleep(SETTLE_MS);
  const calmAtMs = Date.now();
  await inScope(async (jobs) => {
    await runJobs(jobs, largest);
    await sleep(WHOLE_JOB.doneAfterMs + SETTLE_MS);
  });
  await Promise.all(SITE_RACK.map((member) => largest.control.cutPower(member)));
  await waitForIncident(rollcall, 'open');
  await Promise.all(SITE_RACK.map((member) => largest.control.start(member)));
  await waitForIncident(rollcall, 'resolved');
  await rollcall.close();
  return readSiteRecording(dataDir, calmAtMs);
}

await runBenchmark({
  name: 'busy-review',
  summary: `CPU time of a review of 30 days with a rack's failure, with and without ${JOBS} CI jobs.`,
  option: ['rounds', 5],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    progress('recording the site');
    const recording = await inScope((own) => recordSite(own, checkouts.baseline));
    const [from, to] = [MONTH_MS, 0].map((agoMs) => new Date(recording.lastMs - agoMs).toISOString());
    const review = `/api/clusters/${CLUSTER_KEY}/review?from=${from}&to=${to}`;
    // Polling the whole site would add to the measured CPU time.
    const upstream = await startSimulated(scope, 3);
    const contenders: { version: Version; jobs: number; rollcall: RollcallActor; cpuS: number[] }[] = [];
    for (const jobs of [0, JOBS]) {
      progress(`writing a month with ${jobs} jobs`);
      const month = await scope.directory();
      await writeMonth(month, recording, jobs);
      for (const version of VERSIONS) {
        const dataDir = await scope.directory();
        await cp(month, dataDir, { recursive: true });
        const rollcall = await startRollcall(scope, upstream, { dataDir, checkout: checkouts[version] });
        // The first request also loads code, and stores what the incident affected.
        await read(rollcall.url + review);
        contenders.push({ version, jobs, rollcall, cpuS: [] });
      }
    }
    for (let round = 1; round <= rounds; round += 1) {
      progress(`round ${round} of ${rounds}`);
      for (const { rollcall, cpuS } of contenders) {
        const startS = rollcall.cpuSeconds();
        await read(rollcall.url + review);
        cpuS.push(rollcall.cpuSeconds() - startS);
      }
    }
    const costOf = (version: Version, jobs: number): number =>
      meanOf(contenders.flatMap((each) => (each.version === version && each.jobs === jobs ? each.cpuS : [])));
    const ratioOf = (version: Version): number => costOf(version, JOBS) / costOf(version, 0);
    return {
      budgets: [
        {
          metric: 'CPU time with the jobs, relative to that without them',
          budget: `at most ${MAX_RATIO} x`,
          measured: `${figure(ratioOf('current'))} x (baseline ${figure(ratioOf('baseline'))} x)`,
          met: ratioOf('current') <= MAX_RATIO,
        },
      ],
      notes: [
        `Each job has ${recording.job.facts.length} records and ${recording.job.occurrences.length} events.`,
        ...contenders.map(({ version, jobs, cpuS }) => `${version}, ${jobs} jobs: ${figure(meanOf(cpuS))} s`),
      ],
    };
  },
});
