import { hashOf, seededRandom } from '../random.ts';
import type { Instance } from './instance.ts';

const PERIOD_MS = 47 * 60_000;

type Subject = Pick<Instance, 'project' | 'name'>;

/** The seeded CPU load: a sine wave around `mean` cores. Few instances are busy. */
function waveOf({ project, name }: Subject, seed: number) {
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/cpu`));
  const mean = 0.01 + 0.6 * random() ** 4;
  const phase = random();
  return { mean, swing: mean * 0.6, angleAt: (atMs: number) => (atMs / PERIOD_MS + phase) * 2 * Math.PI };
}

/** The CPU time since the instance started. It is the integral of the load, so it needs no timer. */
export function cpuSeconds(instance: Instance, seed: number, nowMs: number): number {
  const { forcedCpu, lastUsedAtMs } = instance;
  const startedAtMs = Math.min(lastUsedAtMs ?? nowMs, nowMs);
  if (forcedCpu) {
    const before = forcedCpu.sinceMs >= startedAtMs ? forcedCpu.seconds : 0;
    return before + (forcedCpu.cores * (nowMs - Math.max(forcedCpu.sinceMs, startedAtMs))) / 1000;
  }
  const { mean, swing, angleAt } = waveOf(instance, seed);
  const wave = ((Math.cos(angleAt(startedAtMs)) - Math.cos(angleAt(nowMs))) * PERIOD_MS) / (2 * Math.PI);
  return (mean * (nowMs - startedAtMs) + swing * wave) / 1000;
}

/** Memory in use while the instance runs. It stays below 1 GiB, the smallest generated limit. */
export function memoryBytes({ project, name, memoryUsage }: Instance, seed: number): number {
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/state`));
  // The first two values are the address and the PID of the instance's state.
  random();
  random();
  return memoryUsage ?? (64 + Math.floor(random() * 700)) * 2 ** 20;
}
