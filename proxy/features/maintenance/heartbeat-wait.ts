/**
 * Delays a restore until the cluster has recorded a heartbeat of the member. Before that, moving an instance back
 * fails with "Target node is offline". The status Evacuated hides the heartbeat's age, so the only evidence is
 * time: the offline threshold covers two heartbeat rounds, one of which starts and ends after the member's return.
 */

import { z } from 'zod';
import type { Cluster } from '#core/cluster/cluster.ts';
import { DEFAULT_OFFLINE_THRESHOLD_S } from '#core/domain/server-timings.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import { readerOf } from './checks/member-reads.ts';

const Server = z.object({ config: z.object({ 'cluster.offline_threshold': z.coerce.number().positive() }) });

/** Not stored: a proxy that takes over the run starts the wait again. */
export type HeartbeatWait = {
  /** Call it after each check that finds the member ready. A different `attempt` starts the wait again. */
  isOver(cluster: Cluster, attempt: string, nowMs: number): Promise<boolean>;
  reset(): void;
};

export function createHeartbeatWait(): HeartbeatWait {
  let wait: { attempt: string; sinceMs: number; thresholdMs: number } | null = null;
  return {
    async isOver(cluster, attempt, nowMs) {
      if (wait?.attempt !== attempt || nowMs < wait.sinceMs)
        wait = { attempt, sinceMs: nowMs, thresholdMs: await readThresholdMs(cluster) };
      return nowMs - wait.sinceMs >= wait.thresholdMs;
    },
    reset() {
      wait = null;
    },
  };
}

/** Uses the configured value or the default if the setting is unset or unreadable. */
async function readThresholdMs(cluster: Cluster): Promise<number> {
  const server = await readerOf(cluster).read('/1.0', Server);
  if (server.ok) return server.value.config['cluster.offline_threshold'] * SECOND_MS;
  return cluster.view().snapshot.cluster.offlineThresholdMs ?? DEFAULT_OFFLINE_THRESHOLD_S * SECOND_MS;
}
