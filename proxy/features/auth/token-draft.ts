import { DAY_MS, SECOND_MS } from '../../domain/time.ts';
import { err, ok } from '../../result.ts';
import { apiError, unknownCluster } from '../../http/plugins/errors.ts';
import type { Asked } from '../../http/request/query.ts';
import { type VisibleClusters, sees } from '../../auth/viewer.ts';
import type { DisplayDraft } from '../../wire/display.ts';

/** The allowed lifetime of a token that expires. */
export const TOKEN_LASTS = { shortestMs: SECOND_MS, longestMs: 3650 * DAY_MS } as const;

/**
 * Validates and normalizes the name and clusters of a new token. The user must have access to every listed
 * cluster.
 */
export function draftOf(
  { name: given, clusters }: DisplayDraft,
  keys: readonly string[],
  sight: VisibleClusters,
): Asked<DisplayDraft> {
  const name = given.trim();
  if (name === '' || !name.isWellFormed()) {
    return err(apiError('bad-name', 'The name is missing.', 'Enter a name that describes its purpose.'));
  }
  if (clusters === 'all') {
    if (sight === 'all') return ok({ name, clusters });
    return err(
      apiError('bad-clusters', 'You do not have access to all clusters.', 'List the clusters individually.'),
    );
  }
  const theirs = keys.filter((key) => sees(sight, key));
  const unknown = clusters.find((key) => !theirs.includes(key));
  if (unknown !== undefined) return err(unknownCluster(unknown, theirs));
  if (clusters.length === 0)
    return err(
      apiError('bad-clusters', 'No cluster is specified.', 'Specify at least one cluster, or "all".'),
    );
  return ok({ name, clusters: [...new Set(clusters)] });
}
