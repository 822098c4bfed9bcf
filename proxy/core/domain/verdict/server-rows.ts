import type { ClusterSummary } from '#core/wire/api.ts';

/** This must not exceed the number of clusters that one stream can follow. */
const MAX_SERVER_ROWS = 12;

/**
 * Whether the home page has a row for each server. Failed servers count too, so a fault does not change the layout.
 * A cluster that was never read has at least one.
 */
export const hasServerRows = (clusters: readonly Pick<ClusterSummary, 'memberCount'>[]): boolean =>
  clusters.reduce((sum, { memberCount }) => sum + Math.max(1, memberCount), 0) <= MAX_SERVER_ROWS;
