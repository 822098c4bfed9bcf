import { hashOf, seededRandom } from '../random.ts';
import type { Instance } from './instance.ts';

const PERIOD_MS = 47 * 60_000;

type Subject = Pick<Instance, 'project' | 'name'>;

/** The integral of the seeded CPU load, which is a sine wave around a mean. Few instances are busy. */
function seededCpuSeconds({ project, name }: Subject, seed: number, fromMs: number, toMs: number): number {
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/cpu`));
  const mean = 0.01 + 0.6 * random() ** 4;
  const phase = random();
  const cosineAt = (atMs: number): number => Math.cos((atMs / PERIOD_MS + phase) * 2 * Math.PI);
  const waveMs = ((cosineAt(fromMs) - cosineAt(toMs)) * PERIOD_MS) / (2 * Math.PI);
  return (mean * (toMs - fromMs + 0.6 * waveMs)) / 1000;
}

/** Stays below 1 GiB, the smallest generated limit. */
function seededMemoryBytes({ project, name }: Subject, seed: number): number {
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/state`));
  // The first two values are the address and the PID of the instance's state.
  random();
  random();
  return (64 + Math.floor(random() * 700)) * 2 ** 20;
}

/** The mean usage of a running instance between two times, without injected values. */
export const seededUsage = (subject: Subject, seed: number, fromMs: number, toMs: number) => ({
  cpuCores: (seededCpuSeconds(subject, seed, fromMs, toMs) * 1000) / (toMs - fromMs),
  memoryBytes: seededMemoryBytes(subject, seed),
});

/** The CPU time since the instance started. */
export function cpuSeconds(instance: Instance, seed: number, nowMs: number): number {
  const { forcedCpu, lastUsedAtMs, workload } = instance;
  const startedAtMs = Math.min(lastUsedAtMs ?? nowMs, nowMs);
  if (!forcedCpu && workload) return (workload.cpuCores(startedAtMs, nowMs) * (nowMs - startedAtMs)) / 1000;
  if (!forcedCpu) return seededCpuSeconds(instance, seed, startedAtMs, nowMs);
  const before = forcedCpu.sinceMs >= startedAtMs ? forcedCpu.seconds : 0;
  return before + (forcedCpu.cores * (nowMs - Math.max(forcedCpu.sinceMs, startedAtMs))) / 1000;
}

/** Memory in use while the instance runs. */
export const memoryBytes = (instance: Instance, seed: number, nowMs: number): number =>
  instance.memoryUsage ?? instance.workload?.memoryBytes(nowMs, nowMs) ?? seededMemoryBytes(instance, seed);
