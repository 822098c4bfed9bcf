/** Detects a reboot by comparing a member with its baseline, so the reboot itself need not be observed. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import { readServer, readUptime } from './member-reads.ts';
import type { Baseline, Reboot } from './types.ts';

/** Resolves to null if the member has not rebooted or does not respond. */
export async function detectReboot(
  cluster: Cluster,
  member: string,
  baseline: Baseline,
  now: () => number,
): Promise<Reboot | null> {
  // Measured before the requests, so that a slow response cannot make the uptime look too short.
  const elapsedMs = now() - baseline.takenAtMs;
  const server = await readServer(cluster, member);
  if (!server.ok) return null;
  const { kernel_version: kernel, server_pid: pid } = server.value.facts;
  const uptime = await readUptime(cluster, server.value);
  const uptimeS = uptime.ok ? uptime.value : null;
  // The host may have been up longer by now than it had been at the baseline.
  if (uptimeS !== null && (uptimeS < (baseline.uptimeS ?? 0) || (uptimeS + 1) * SECOND_MS <= elapsedMs))
    return { evidence: 'uptime', kernel };
  if (kernel !== baseline.kernel) return { evidence: 'kernel', kernel };
  // A package update also restarts the daemon, so a restart counts only if there is no better evidence.
  const hasNoUptime = uptime.ok && uptime.value === null;
  return hasNoUptime && pid !== baseline.pid ? { evidence: 'daemon-restart', kernel } : null;
}

/** Resolves to null if the member does not respond. */
export async function readKernel(cluster: Cluster, member: string): Promise<string | null> {
  const server = await readServer(cluster, member);
  return server.ok ? server.value.facts.kernel_version : null;
}
