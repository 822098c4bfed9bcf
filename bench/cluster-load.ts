/** Measures what monitoring costs the daemons of a real cluster. Requires root. */
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import type { TestCluster } from '../e2e/clusters/cluster.ts';
import { writeFiles } from '../e2e/clusters/credentials.ts';
import { findIncus } from '../e2e/clusters/incus.ts';
import { startReal } from '../e2e/clusters/real.ts';
import type { Software } from '../e2e/clusters/software.ts';
import { connectToServer } from '../e2e/system/placement/server-api.ts';
import { MINUTE_MS } from '../proxy/core/domain/time.ts';
import { cpuSecondsOf } from './actors/proc.ts';
import { type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { atMost } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import type { Scope } from './harness/scope.ts';

const CONTAINERS_PER_MEMBER = 5;
const MAX = { requestsPerS: 3.4, cpuPerMember: 0.8 };

const Server = z.object({ environment: z.object({ server_pid: z.int() }) });

type RunningCluster = { cluster: TestCluster; daemonPids: number[] };

async function startCluster(scope: Scope, software: Software): Promise<RunningCluster> {
  const cluster = scope.own(await startReal(software));
  const daemonPids: number[] = [];
  for (const member of cluster.memberNames) {
    const api = connectToServer(cluster, member);
    daemonPids.push(Server.parse(await api.request('GET', '/1.0')).environment.server_pid);
    for (let index = 0; index < CONTAINERS_PER_MEMBER; index += 1) {
      const name = `${member}-app-${index}`;
      await cluster.createInstance({ name, member });
      await api.operate('PUT', `/1.0/instances/${name}/state`, { action: 'start' });
    }
  }
  return { cluster, daemonPids };
}

/** Resolves to the mean CPU use of a daemon, in percent of one core. */
async function cpuPerMember({ daemonPids }: RunningCluster, forMs: number): Promise<number> {
  const totalS = (): number => daemonPids.reduce((sum, pid) => sum + cpuSecondsOf(pid), 0);
  const beforeS = totalS();
  await sleep(forMs);
  return (100 * (totalS() - beforeS)) / (forMs / 1000) / daemonPids.length;
}

async function requestsSent({ url }: RollcallActor): Promise<number> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  const series = metrics.matchAll(/^rollcall_cluster_requests_total\{.*\} (\d+)$/gm);
  return [...series].reduce((sum, [, count]) => sum + Number(count), 0);
}

await runBenchmark({
  name: 'cluster-load',
  summary: 'Requests and daemon CPU of a monitored Incus 7 cluster, next to one that is not monitored.',
  option: ['minutes', 3],
  async measure(minutes, scope, progress): Promise<BenchmarkResults> {
    const software = await findIncus(7);
    if ('missing' in software) throw new Error(software.missing);
    progress(`starting two clusters of ${software.label}`);
    const [unmonitored, monitored] = await Promise.all([
      startCluster(scope, software),
      startCluster(scope, software),
    ]);
    const { endpoints, admin, serverCertPem } = monitored.cluster;
    const files = await writeFiles(await scope.directory(), admin, serverCertPem);
    const rollcall = await startRollcall(scope, { endpoints, ...files });

    progress(`warming up for a minute, then measuring for ${minutes} minutes`);
    await sleep(MINUTE_MS);
    const forMs = minutes * MINUTE_MS;
    const sentBefore = await requestsSent(rollcall);
    const [idle, polled] = await Promise.all([
      cpuPerMember(unmonitored, forMs),
      cpuPerMember(monitored, forMs),
    ]);
    const requestsPerS = ((await requestsSent(rollcall)) - sentBefore) / (forMs / 1000);
    return {
      budgets: [
        atMost('requests to the cluster', requestsPerS, MAX.requestsPerS, 'per s'),
        atMost('extra CPU of each daemon', polled - idle, MAX.cpuPerMember, '% of a core'),
      ],
      tables: [],
      series: [],
      notes: [
        `${software.label} with 3 members, each running ${CONTAINERS_PER_MEMBER} containers on dir storage.`,
        `A daemon uses ${figure(idle)}% of a core without Rollcall, and ${figure(polled)}% with it.`,
      ],
    };
  },
});
