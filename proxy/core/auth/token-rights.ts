/**
 * Limits an API token to what its creator may do now. The limit is decided on each use and never stored, because
 * the configuration can be wrong for a while, or differ between processes that share the tokens.
 */

import type { Role } from '../wire/session.ts';
import type { Account } from './account.ts';
import type { HeaderAuthConfig } from './trusted-header.ts';
import { type VisibleClusters, canSeeCluster } from './viewer.ts';

export type Rights = { role: Role; clusters: VisibleClusters };

export const CREATOR_LOGINS = ['account', 'oidc', 'header'] as const;
/** `by` is null if the token does not record how its creator logged in. */
export type TokenCreator = { name: string; by: (typeof CREATOR_LOGINS)[number] | null };

export type ConfiguredLogins = {
  accounts: readonly Account[];
  oidc: object | null;
  header: HeaderAuthConfig | null;
};

/**
 * Returns null if the creator has no access. The groups of an external user are known only while that user makes a
 * request, so the result is then the most that the configuration can grant.
 */
export function readCreatorRights(
  { name, by }: TokenCreator,
  { accounts, oidc, header }: ConfiguredLogins,
  isLocked: (account: string) => boolean = () => false,
): Rights | null {
  const mayBe = (login: TokenCreator['by']): boolean => by === null || by === login;
  const account = accounts.find((each) => each.name === name);
  if (mayBe('account') && account !== undefined)
    return isLocked(name) ? null : { role: account.role, clusters: account.clusters ?? 'all' };
  if (mayBe('oidc') && oidc !== null) return { role: 'operator', clusters: 'all' };
  if (!mayBe('header') || header === null) return null;
  if (header.operators.includes(name) || header.operatorGroups.length > 0)
    return { role: 'operator', clusters: 'all' };
  const mayView = header.everyone || header.viewers.includes(name) || header.viewerGroups.length > 0;
  return mayView ? { role: 'viewer', clusters: 'all' } : null;
}

/** Returns what both allow, or null if they have no cluster in common. */
export function commonRights(own: Rights, limit: Rights): Rights | null {
  const role = limit.role === 'operator' ? own.role : limit.role;
  if (own.clusters === 'all') return { role, clusters: limit.clusters };
  const clusters = own.clusters.filter((key) => canSeeCluster(limit.clusters, key));
  return clusters.length === 0 ? null : { role, clusters };
}
