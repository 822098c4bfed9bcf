import type { IssuedToken } from '#core/auth/tokens.ts';
import { type VisibleClusters, canSeeCluster } from '#core/auth/viewer.ts';
import { DAY_MS, SECOND_MS } from '#core/domain/time.ts';
import { apiError, unknownCluster } from '#core/http/plugins/errors.ts';
import type { ApiResult } from '#core/http/request/query.ts';
import { err, ok } from '#core/util/result.ts';
import type { DisplayDraft } from '#core/wire/display.ts';

/** The allowed lifetime of a token that expires. */
export const TOKEN_LIFETIME = { shortestMs: SECOND_MS, longestMs: 3650 * DAY_MS } as const;

/**
 * Validates and normalizes the name and clusters of a new token. The user must have access to every listed
 * cluster.
 */
export function validateTokenDraft(
  { name: given, clusters }: DisplayDraft,
  keys: readonly string[],
  visibleClusters: VisibleClusters,
): ApiResult<DisplayDraft> {
  const name = given.trim();
  if (name === '' || !name.isWellFormed()) {
    return err(apiError('bad-name', 'The name is missing.', 'Enter a name that describes its purpose.'));
  }
  if (clusters === 'all') {
    if (visibleClusters === 'all') return ok({ name, clusters });
    return err(
      apiError('bad-clusters', 'You do not have access to all clusters.', 'List the clusters individually.'),
    );
  }
  const visibleKeys = keys.filter((key) => canSeeCluster(visibleClusters, key));
  const unknown = clusters.find((key) => !visibleKeys.includes(key));
  if (unknown !== undefined) return err(unknownCluster(unknown, visibleKeys));
  if (clusters.length === 0)
    return err(
      apiError('bad-clusters', 'No cluster is specified.', 'Specify at least one cluster, or "all".'),
    );
  return ok({ name, clusters: [...new Set(clusters)] });
}

/** Describes a token or display link in the audit log. The role precedes the list, which can be truncated. */
export const tokenAuditDetail = ({ name, role, clusters }: IssuedToken): string =>
  `${role === null ? name : `${name}, ${role}`}, for ${clusters === 'all' ? 'all clusters' : clusters.join(', ')}`;
