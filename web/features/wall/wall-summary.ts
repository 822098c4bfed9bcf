/** Cluster summaries for the wall, with both the current and the last reported status. */

import { staleAfterMs } from '~domain/freshness.ts';
import { knownProblemsFirst } from '~domain/verdict/cluster-order.ts';
import type { ClusterSummary, ClustersResponse } from '~wire/api.ts';
import { LEVEL_STYLES } from '../../lib/status/levels.ts';
import { pageSummary } from '../../lib/status/page-assessment.ts';
import type { MemberShape } from './members/wall-members.ts';

/**
 * `reported` is the proxy's last report, regardless of its age. It determines the sort order and the
 * rotation.
 */
export type WallSummary = ClusterSummary & { reported: Pick<ClusterSummary, 'level' | 'sentence'> };

/**
 * Evaluates each summary at `nowMs`. Sorts by the last reported level, worst first, so that the order does
 * not change when the connection to the proxy is lost.
 */
export function wallSummaries(
  { clusters, nowMs: listedAtMs }: ClustersResponse,
  nowMs: number,
  proxyLost: boolean,
): WallSummary[] {
  return clusters.toSorted(knownProblemsFirst).map((summary) => {
    const { level, sentence } = summary;
    return { ...pageSummary(summary, listedAtMs, nowMs, proxyLost), reported: { level, sentence } };
  });
}

/** Returns the time at which the cluster list becomes stale. */
export const staleAtMs = ({ clusters, nowMs }: ClustersResponse): number =>
  nowMs + Math.max(0, ...clusters.map(staleAfterMs));

/**
 * Returns the icon and label for a cluster's health level. If a problem is known only from stale data, the
 * label is in the past tense, such as `was Degraded`.
 */
export function levelAppearance({
  level,
  reported,
}: Pick<WallSummary, 'level' | 'reported'>): MemberShape & { word: string } {
  const { shape, label } = LEVEL_STYLES[level];
  if (!isStale({ level, reported }) || reported.level === 'ok') return { shape, past: false, word: label };
  const previous = LEVEL_STYLES[reported.level];
  return { shape: previous.shape, past: true, word: `was ${previous.label}` };
}

/** Counts the clusters with each status label, in order of first appearance. */
export const countByStatus = (
  clusters: readonly WallSummary[],
): (ReturnType<typeof levelAppearance> & { count: number })[] =>
  [...Map.groupBy(clusters.map(levelAppearance), ({ word }) => word).values()].flatMap((group) =>
    group.slice(0, 1).map((look) => ({ ...look, count: group.length })),
  );

/**
 * Shows the last known status for a stale cluster in the sidebar. The main dashboard already explains why the
 * data is stale. A cluster without data gets only its main reason, because the rest is detail.
 */
export function sidebarSummary(summary: WallSummary): WallSummary {
  if (isStale(summary)) return { ...summary, sentence: `Last known: ${summary.reported.sentence}` };
  if (summary.level !== 'unknown') return summary;
  return { ...summary, sentence: summary.leadingReason?.text ?? summary.sentence };
}

const isStale = ({ level, reported }: Pick<WallSummary, 'level' | 'reported'>): boolean =>
  level === 'unknown' && reported.level !== 'unknown';
