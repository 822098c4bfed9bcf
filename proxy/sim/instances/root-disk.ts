import { hashOf, seededRandom } from '../random.ts';
import { isUp } from './instance.ts';
import type { Instance } from './instance.ts';

const DAY_MS = 86_400_000;
const BLOCK_BYTES = 4096;

/**
 * Returns what the root disk holds at a time. Logs grow until their weekly rotation. It stays below 7 GiB, far from
 * the smallest generated quota.
 */
export function seededSize(
  { project, name }: Pick<Instance, 'project' | 'name'>,
  seed: number,
): (atMs: number) => number {
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/size`));
  const base = 2 ** 30 * (0.5 + 5.5 * random() ** 2);
  const weeklyGrowth = base * 0.1 * random() ** 2;
  const phase = random();
  return (atMs) => {
    const bytes = base + weeklyGrowth * ((atMs / (7 * DAY_MS) + phase) % 1);
    return Math.round(bytes / BLOCK_BYTES) * BLOCK_BYTES;
  };
}

/** A generated size does not change while the instance is stopped. */
export const rootDiskBytes = (instance: Instance, seed: number, nowMs: number): number =>
  instance.diskUsage ??
  instance.workload?.sizeBytes(nowMs) ??
  seededSize(
    { project: instance.project, name: instance.originalName ?? instance.name },
    seed,
  )(isUp(instance) ? nowMs : (instance.lastUsedAtMs ?? instance.createdAtMs));

/** `dir` measures and limits a volume only with project quotas, which an injected size or a workload stands for. */
export const isMeasured = ({ diskUsage, workload }: Instance, driver: string | undefined): boolean =>
  driver !== 'dir' || diskUsage !== null || workload !== undefined;
