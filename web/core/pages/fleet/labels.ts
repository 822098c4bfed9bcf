/** Groups clusters by their configured labels. */

import type { ClusterSummary } from '~wire/api.ts';
import { compareNatural } from '#web/lib/text/natural.ts';

type Labeled = Pick<ClusterSummary, 'labels'>;

export const labelNames = (clusters: readonly Labeled[]): string[] =>
  [...new Set(clusters.flatMap(({ labels = {} }) => Object.keys(labels)))].toSorted(compareNatural);

/** Returns the distinct labels as `name:value` pairs, such as `site:vienna`. */
export const labelsOf = (clusters: readonly Labeled[]): string[] =>
  [
    ...new Set(
      clusters.flatMap(({ labels = {} }) =>
        Object.entries(labels).map(([name, value]) => `${name}:${value}`),
      ),
    ),
  ].toSorted(compareNatural);

/** `value` is null for the group of clusters that do not have the label. */
export type ClusterGroup<T> = { value: string | null; clusters: readonly T[] };

/** Preserves the input order, so groups are sorted by severity if the clusters are. */
export const groupByLabel = <T extends Labeled>(clusters: readonly T[], label: string): ClusterGroup<T>[] =>
  [...Map.groupBy(clusters, ({ labels = {} }) => new Map(Object.entries(labels)).get(label) ?? null)].map(
    ([value, groupClusters]) => ({ value, clusters: groupClusters }),
  );
