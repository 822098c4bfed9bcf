import type { ClusterSummary } from '../../wire/api.ts';
import type { Level } from '../../wire/verdict.ts';

const countNotOnline = ({ memberCount, statuses }: ClusterSummary): number =>
  memberCount - (statuses['Online'] ?? 0);

/** A cluster without data follows all clusters with a known problem, because it has little to show. */
export const CLUSTER_RANK: Readonly<Record<Level, number>> = { critical: 3, degraded: 2, unknown: 1, ok: 0 };

/** Sorts clusters by `CLUSTER_RANK`, then by the number of members that are not online, then by name. */
export const knownProblemsFirst = (a: ClusterSummary, b: ClusterSummary): number =>
  CLUSTER_RANK[b.level] - CLUSTER_RANK[a.level] ||
  countNotOnline(b) - countNotOnline(a) ||
  a.name.localeCompare(b.name, 'en', { numeric: true });
