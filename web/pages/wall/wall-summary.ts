/** Cluster summaries for the wall, with both the current and the last reported status. */
import type { ClusterSummary, ClustersAnswer } from '~wire/api.ts';
import { worstFirst } from '~domain/cluster-summary.ts';
import { staleAfterMs } from '~domain/freshness.ts';
import { LEVEL_LOOKS } from '../../lib/levels.ts';
import { pageSummary } from '../../lib/page-verdict.ts';
import type { MemberShape } from './wall-members.ts';

/**
 * `reported` is the proxy's last report, regardless of its age. It determines the sort order and the
 * rotation.
 */
export type WallSummary = ClusterSummary & { told: Pick<ClusterSummary, 'level' | 'sentence'> };

/**
 * Evaluates each summary at `nowMs`. Sorts by the last reported level, worst first, so that the order does
 * not change when the connection to the proxy is lost.
 */
export function wallSummaries(
  { clusters, nowMs: listedAtMs }: ClustersAnswer,
  nowMs: number,
  proxyLost: boolean,
): WallSummary[] {
  return clusters.toSorted(worstFirst).map((summary) => {
    const { level, sentence } = summary;
    return { ...pageSummary(summary, listedAtMs, nowMs, proxyLost), told: { level, sentence } };
  });
}

/** Returns the time at which the cluster list becomes stale. */
export const lastsUntilMs = ({ clusters, nowMs }: ClustersAnswer): number =>
  nowMs + Math.max(0, ...clusters.map(staleAfterMs));

/**
 * Returns the icon and label for a cluster's level. A problem known only from stale data reads, for example,
 * `was Degraded`.
 */
export function levelLook({
  level,
  told,
}: Pick<WallSummary, 'level' | 'told'>): MemberShape & { word: string } {
  const { shape, word } = LEVEL_LOOKS[level];
  if (!isPast({ level, told }) || told.level === 'ok') return { shape, past: false, word };
  const was = LEVEL_LOOKS[told.level];
  return { shape: was.shape, past: true, word: `was ${was.word}` };
}

/** Counts the clusters with each status label, in order of first appearance. */
export const countLooks = (
  clusters: readonly WallSummary[],
): (ReturnType<typeof levelLook> & { count: number })[] =>
  [...Map.groupBy(clusters.map(levelLook), ({ word }) => word).values()].flatMap((alike) =>
    alike.slice(0, 1).map((look) => ({ ...look, count: alike.length })),
  );

/**
 * Shows the last known status for a stale cluster in the sidebar. The main dashboard already explains why the
 * data is stale.
 */
export const besideBoard = (summary: WallSummary): WallSummary =>
  isPast(summary) ? { ...summary, sentence: `Last known: ${summary.told.sentence}` } : summary;

const isPast = ({ level, told }: Pick<WallSummary, 'level' | 'told'>): boolean =>
  level === 'unknown' && told.level !== 'unknown';
