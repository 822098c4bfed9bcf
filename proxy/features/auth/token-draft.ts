import { DAY_MS, SECOND_MS } from '../../domain/time.ts';
import { err, ok } from '../../result.ts';
import { apiError, unknownCluster } from '../../http/plugins/errors.ts';
import type { Asked } from '../../http/request/query.ts';
import { type VisibleClusters, sees } from '../../auth/viewer.ts';
import type { DisplayDraft } from '../../wire/display.ts';

/** How long a token may hold, unless until it is revoked. */
export const TOKEN_LASTS = { shortestMs: SECOND_MS, longestMs: 3650 * DAY_MS } as const;

/** What was asked for, in order, or what is wrong with it. `keys`: of all clusters; `sight`: of those, what whoever asks may see. */
export function draftOf(
  { name: given, clusters }: DisplayDraft,
  keys: readonly string[],
  sight: VisibleClusters,
): Asked<DisplayDraft> {
  const name = given.trim();
  if (name === '' || !name.isWellFormed()) {
    return err(
      apiError(
        'bad-name',
        'The name is missing.',
        'Name what it is for, so that it can be told from others.',
      ),
    );
  }
  if (clusters === 'all') {
    if (sight === 'all') return ok({ name, clusters });
    return err(apiError('bad-clusters', 'You may not see all clusters.', 'Name the ones you mean.'));
  }
  const theirs = keys.filter((key) => sees(sight, key));
  const unknown = clusters.find((key) => !theirs.includes(key));
  if (unknown !== undefined) return err(unknownCluster(unknown, theirs));
  if (clusters.length === 0)
    return err(apiError('bad-clusters', 'No cluster is named.', 'Name one, or "all".'));
  return ok({ name, clusters: [...new Set(clusters)] });
}
