/** The usage of the demo's hosts and pools, which is that of their instances plus a little of their own. */

import type { Instance } from '../instances/instance.ts';
import type { HostUsage } from '../member.ts';
import type { Pool } from '../storage/pools.ts';
import { MINUTE_MS } from './time.ts';

const HOST_CORES = 0.08;
const HOST_MEMORY_BYTES = 1.4 * 2 ** 30;
const HOST_PROCESSES = 240;
/** Cached images and snapshots. */
const POOL_BYTES = 110e9;

/** Returns the means between two times. A load average reaches further back if its own period is longer. */
export function hostUsageOf(running: readonly Instance[], fromMs: number, toMs: number): HostUsage {
  const load = (minutes: number): number => {
    const sinceMs = Math.min(fromMs, toMs - minutes * MINUTE_MS);
    return running.reduce((sum, { workload }) => sum + (workload?.cpuCores(sinceMs, toMs) ?? 0), HOST_CORES);
  };
  const usage: HostUsage = {
    load: [load(1), load(5), load(15)],
    memoryInUse: HOST_MEMORY_BYTES,
    memoryShared: 0,
    processes: HOST_PROCESSES,
  };
  for (const { type, workload } of running) {
    const bytes = workload?.memoryBytes(fromMs, toMs) ?? 0;
    if (type === 'virtual-machine') usage.memoryShared += bytes;
    else {
      usage.memoryInUse += bytes;
      usage.processes += workload?.series['processes']?.(fromMs, toMs) ?? 0;
    }
  }
  return usage;
}

export const poolBytesOf = (
  instances: readonly Instance[],
  pool: Pool,
  memberId: number,
  atMs: number,
): number =>
  instances.reduce((sum, each) => {
    const isOnPool = each.pool === pool.name && (pool.isShared || each.memberId === memberId);
    return sum + (isOnPool ? (each.workload?.sizeBytes(atMs) ?? 0) : 0);
  }, POOL_BYTES);
