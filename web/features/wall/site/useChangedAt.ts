import { useState } from 'react';
import type { ClusterSummary } from '~wire/api.ts';

/** Returns when this page last saw a change in any cluster, or when the newest problem began. */
export function useChangedAt(clusters: readonly ClusterSummary[], nowMs: number): number {
  const changeIds = clusters
    .map(({ key, lastChangeId }) => `${key} ${lastChangeId}`)
    .toSorted()
    .join();
  const [seen, setSeen] = useState({ changeIds, atMs: 0 });
  if (seen.changeIds !== changeIds) setSeen({ changeIds, atMs: nowMs });
  return Math.max(
    seen.atMs,
    ...clusters.flatMap(({ problems = [] }) => problems.map(({ sinceMs }) => sinceMs ?? 0)),
  );
}
