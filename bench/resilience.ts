/** Measures the prediction of all single failures of a large cluster. No requests are sent. */
import { GIB } from '../proxy/core/domain/placement/testing/state.ts';
import type { PlacementInstance } from '../proxy/core/domain/placement/types.ts';
import { assessResilience } from '../proxy/features/resilience/rules/assess.ts';
import { healing, host, inputOf, remote } from '../proxy/features/resilience/rules/testing/inputs.ts';
import type { ResilienceInput } from '../proxy/features/resilience/rules/types.ts';
import { runBenchmark } from './harness/command.ts';
import { figure, withRange } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { spreadOf } from './harness/statistics.ts';

const MEMBERS = 50;
const INSTANCES = 5000;
const BUDGET_MS = 250;

function instanceAt(index: number): PlacementInstance {
  const member = index % MEMBERS;
  const slot = Math.floor(index / MEMBERS);
  return remote(`instance-${index}`, {
    location: `node-${member}`,
    project: `project-${slot % 10}`,
    status: slot % 7 === 0 ? 'Stopped' : 'Running',
    config: {
      'limits.memory': `${1 + (slot % 8)}GiB`,
      ...(member % 5 === 0 && slot % 3 === 0 && { 'volatile.cluster.group': 'gpu' }),
    },
    devices: {
      eth0: { type: 'nic', network: 'managed' },
      ...(slot % 9 === 0 && { root: { type: 'disk', path: '/', pool: 'local' } }),
    },
  });
}

/** An unknown healing setting is the most expensive case, because both outcomes are computed. */
function largeCluster(): ResilienceInput {
  const members = Array.from({ length: MEMBERS }, (_, index) =>
    host(`node-${index}`, {
      vote: index < 3 ? 'present' : null,
      groups: index % 5 === 0 ? ['default', 'gpu'] : ['default'],
      memory: { totalBytes: 512 * GIB, usedBytes: (400 + 2 * index) * GIB },
    }),
  );
  const projects = Array.from({ length: 10 }, (_, index) => ({ name: `project-${index}`, config: {} }));
  const instances = Array.from({ length: INSTANCES }, (_, index) => instanceAt(index));
  return inputOf(instances, { members, projects, ...healing('unknown') }, 'Incus 7');
}

await runBenchmark({
  name: 'resilience',
  summary: `Time to predict the failure of each of ${MEMBERS} members and 10 failure domains, with ${INSTANCES} instances.`,
  option: ['rounds', 15],
  async measure(rounds): Promise<BenchmarkResults> {
    const timings = Array.from({ length: rounds }, () => {
      const input = largeCluster();
      const [startMs, startUsage] = [performance.now(), process.cpuUsage()];
      assessResilience(input);
      const { user, system } = process.cpuUsage(startUsage);
      return { elapsedMs: performance.now() - startMs, cpuMs: (user + system) / 1000 };
    });
    const samples = timings.map(({ elapsedMs }) => elapsedMs);
    const cpuSamples = timings.map(({ cpuMs }) => cpuMs);
    const spread = spreadOf(samples);
    return {
      budgets: [
        {
          metric: `all single failures, ${MEMBERS} members and ${figure(INSTANCES)} instances`,
          budget: `under ${BUDGET_MS} ms`,
          measured: `${withRange(spread)} ms`,
          met: spread.median < BUDGET_MS,
        },
      ],
      tables: [],
      series: [
        { name: 'assessment', unit: 'ms', samples },
        { name: 'CPU time', unit: 'ms', samples: cpuSamples },
      ],
      notes: [
        `CPU time, which depends less on other load: ${withRange(spreadOf(cpuSamples))} ms.`,
        `The first round, before the code is optimized, used ${figure(cpuSamples[0] ?? Number.NaN)} ms of CPU time.`,
      ],
    };
  },
});
