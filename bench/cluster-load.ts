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
import { startRollcall } from './actors/rollcall.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { compared } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { runRounds } from './harness/rounds.ts';
import type { Scope } from './harness/scope.ts';
import { meanOf } from './harness/statistics.ts';

const CONTAINERS_PER_MEMBER = 5;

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

await runBenchmark({
  name: 'cluster-load',
  summary: 'Daemon CPU of a monitored Incus 7 cluster, next to one that is not monitored.',
  option: ['rounds', 4],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    const software = await findIncus(7);
    if ('missing' in software) throw new Error(software.missing);
    progress(`starting three clusters of ${software.label}`);
    const sides = await Promise.all(
      [null, ...VERSIONS].map(async (version) => {
        const running = await startCluster(scope, software);
        const { endpoints, admin, serverCertPem } = running.cluster;
        const files = await writeFiles(await scope.directory(), admin, serverCertPem);
        if (version !== null)
          await startRollcall(scope, { endpoints, ...files }, { checkout: checkouts[version] });
        return { version, running, samples: [] as number[] };
      }),
    );
    progress('warming up for a minute');
    await sleep(MINUTE_MS);
    const samplesOf = (version: Version | null): number[] =>
      sides.find((side) => side.version === version)?.samples ?? [];
    const budgets = await runRounds(rounds, progress, async () => {
      await Promise.all(
        sides.map(async ({ running, samples }) => samples.push(await cpuPerMember(running, MINUTE_MS))),
      );
      return [compared('CPU of each monitored daemon', '% of a core', samplesOf)];
    });
    return {
      budgets,
      notes: [
        `${software.label} with 3 members, each running ${CONTAINERS_PER_MEMBER} containers on dir storage.`,
        `A daemon uses ${figure(meanOf(samplesOf(null)))}% of a core without Rollcall.`,
      ],
    };
  },
});
