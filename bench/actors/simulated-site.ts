/** Simulates a site in this process. The large one has 38 servers in nine clusters and about 1,000 instances. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import { stringify } from 'yaml';
import { seededSize } from '#sim/instances/root-disk.ts';
import { type Sim, type SimOptions, startSim } from '#sim/sim.ts';
import type { Scope } from '../harness/scope.ts';
import { CLUSTER_KEY } from './rollcall.ts';

type ClusterPlan = { name: string; servers: number; instancesEach: number; options: SimOptions };

const LARGEST: ClusterPlan = {
  name: CLUSTER_KEY,
  servers: 24,
  instancesEach: 37,
  options: { failureDomains: 3 },
};
const OTHERS: readonly ClusterPlan[] = [
  { name: 'staging', servers: 5, instancesEach: 20, options: { version: 'lxd-6' } },
  { name: 'lab', servers: 3, instancesEach: 12, options: { product: 'incus' } },
  ...[1, 2, 3, 4, 5, 6].map((number) => ({
    name: `branch-${number}`,
    servers: 1,
    instancesEach: 5,
    options: { standalone: true },
  })),
];
const PLANS = {
  small: { main: { ...LARGEST, servers: 3, instancesEach: 5 }, others: [] },
  large: { main: LARGEST, others: OTHERS },
} as const;
export type SiteSize = keyof typeof PLANS;

const PROJECTS = ['accounting', 'customer-support', 'data-warehouse', 'online-store', 'shipping'];
const SERVICES = ['api-server', 'cache', 'database', 'frontend', 'message-queue', 'scheduler', 'worker'];

export const CI_PROJECT = 'ci';
const JOB_INTERVAL_MS = 10_000;
/** So many jobs run at a time. */
const JOBS = 12;
/** A job starts this long after its creation, and is deleted this long after its stop. */
const JOB_STEP_MS = 1000;

export const serverName = (cluster: string, index: number): string =>
  `dc1-${cluster}-compute-${String(index + 1).padStart(2, '0')}`;

/** Every site's main cluster has these. The instance runs on the member. */
export const SITE_MEMBER = serverName(CLUSTER_KEY, 0);
export const SITE_INSTANCE = { project: 'accounting', name: 'api-server-0' };

async function startCluster(
  scope: Scope,
  { name, servers, instancesEach, options }: ClusterPlan,
): Promise<Sim> {
  const memberNames = Array.from({ length: servers }, (_, index) => serverName(name, index));
  const sim = scope.own(await startSim({ ...options, name, memberNames, instances: 0 }));
  for (let index = 0; index < servers * instancesEach; index += 1) {
    const instance = {
      project: PROJECTS[index % PROJECTS.length] ?? 'default',
      name: `${SERVICES[index % SERVICES.length]}-${index}`,
    };
    await sim.control.createInstance({
      ...instance,
      member: serverName(name, index % servers),
      config: { 'limits.memory': '1GiB' },
      status: 'Running',
    });
    // A pool without sizes would make the site cheaper to watch.
    await sim.control.setInstanceUsage({ ...instance, sizeBytes: seededSize(instance, 0)(0) });
  }
  return sim;
}

export const startLargest = (scope: Scope): Promise<Sim> => startCluster(scope, LARGEST);

const jobRef = (number: number): { project: string; name: string } => ({
  project: CI_PROJECT,
  name: `job-${number}`,
});

/** Replaces the oldest job at every interval, on one member after another. Closing the scope reports a failure. */
export async function runJobs(scope: Scope, { control }: Sim): Promise<void> {
  const create = (number: number, status: 'Running' | 'Stopped'): Promise<unknown> =>
    control.createInstance({
      ...jobRef(number),
      member: serverName(CLUSTER_KEY, number % LARGEST.servers),
      status,
    });
  for (let number = 0; number < JOBS; number += 1) await create(number, 'Running');
  const stop = new AbortController();
  const pause = (ms: number): Promise<void> => sleep(ms, undefined, { signal: stop.signal });
  const replaceJobs = async (): Promise<never> => {
    for (let number = JOBS; ; number += 1) {
      await create(number, 'Stopped');
      await pause(JOB_STEP_MS);
      await control.startInstance(jobRef(number));
      await pause(JOB_INTERVAL_MS / 2 - JOB_STEP_MS);
      await control.stopInstance(jobRef(number - JOBS));
      await pause(JOB_STEP_MS);
      await control.deleteInstance(jobRef(number - JOBS));
      await pause(JOB_INTERVAL_MS / 2 - JOB_STEP_MS);
    }
  };
  const ended = replaceJobs().catch((error: unknown) => (stop.signal.aborted ? null : error));
  scope.own({
    async close() {
      stop.abort();
      const cause = await ended;
      if (cause === null) return;
      process.exitCode = 1;
      process.stderr.write(`The CI jobs ended early, so the results are invalid: ${inspect(cause)}\n`);
    },
  });
}

export type Site = {
  /** The text of a `rollcall.yaml` for all clusters. */
  config: string;
  /** The simulator of `CLUSTER_KEY`. */
  main: Sim;
  /** The members of one of its three failure domains. */
  rack: string[];
};

export async function startSite(scope: Scope, size: SiteSize): Promise<Site> {
  const plans = PLANS[size];
  const main = await startCluster(scope, plans.main);
  const dir = await scope.directory();
  const clusters = [];
  for (const plan of [...plans.others, plans.main]) {
    const sim = plan === plans.main ? main : await startCluster(scope, plan);
    const file = async (suffix: string, text: string): Promise<string> => {
      const path = join(dir, `${plan.name}${suffix}`);
      await writeFile(path, text, { mode: 0o600 });
      return path;
    };
    clusters.push({
      name: plan.name,
      endpoints: sim.endpoints.slice(0, 3),
      runsOn: 'none',
      clientCert: await file('.crt', sim.viewer.certPem),
      clientKey: await file('.key', sim.viewer.keyPem),
      serverCert: await file('-server.crt', sim.serverCertPem),
      watch: { include: ['*/*'], ...(sim === main && { exclude: [`${CI_PROJECT}/*`] }) },
    });
  }
  const rack = Array.from({ length: plans.main.servers / 3 }, (_, index) =>
    serverName(CLUSTER_KEY, 3 * index + 2),
  );
  return { config: stringify({ clusters }), main, rack };
}
