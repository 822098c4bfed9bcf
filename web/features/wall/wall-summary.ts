/** Cluster summaries for the wall, with both the current and the last reported status. */

import { staleAfterMs } from '~domain/freshness.ts';
import { clustersByAttention } from '~domain/verdict/attention.ts';
import type { ClusterSummary, ClustersResponse } from '~wire/api.ts';
import { styleOfCluster } from '#web/lib/status/cluster-style.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { pageSummary } from '#web/lib/status/page-assessment.ts';
import type { MemberShape } from './members/wall-members.ts';

/** `reported` is the proxy's last report, regardless of its age. It determines the order and the rotation. */
export type WallSummary = ClusterSummary & { reported: ClusterSummary; isStale: boolean };

/** Evaluates each summary at `nowMs`. The order does not change when the connection to the proxy is lost. */
export const wallSummaries = (
  { clusters, nowMs: listedAtMs }: ClustersResponse,
  nowMs: number,
  proxyLost: boolean,
): WallSummary[] =>
  clustersByAttention(clusters).map((reported) => {
    const summary = pageSummary(reported, listedAtMs, nowMs, proxyLost);
    return { ...summary, reported, isStale: summary !== reported };
  });

/** Returns the noun for `count` of these entries. It never calls a standalone server a cluster. */
export function nounFor(
  entries: readonly Pick<ClusterSummary, 'standalone'>[],
  count = entries.length,
): string {
  const servers = entries.filter(({ standalone }) => standalone).length;
  if (servers === 0) return count === 1 ? 'cluster' : 'clusters';
  if (servers === entries.length) return count === 1 ? 'server' : 'servers';
  return count === 1 ? 'cluster or server' : 'clusters and servers';
}

/** Returns the time at which the cluster list becomes stale. */
export const staleAtMs = ({ clusters, nowMs }: ClustersResponse): number =>
  nowMs + Math.max(0, ...clusters.map(staleAfterMs));

/**
 * Returns the icon and label for a cluster's health level. If a problem is known only from stale data, the
 * label is in the past tense, such as `was Degraded`.
 */
export function levelAppearance({ reported, isStale }: WallSummary): MemberShape & { word: string } {
  const { shape, label } = styleOfCluster(reported);
  if (!isStale) return { shape, past: false, word: label };
  return shape === 'online' || shape === 'unknown'
    ? { shape: 'unknown', past: false, word: LEVEL_STYLES.unknown.label }
    : { shape, past: true, word: `was ${label}` };
}
