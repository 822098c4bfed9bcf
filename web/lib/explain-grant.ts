/**
 * Explains the permissions of Rollcall's certificate and suggests a better alternative. This is a separate
 * module to keep the long texts out of the initial bundle.
 */
import type { Grant } from '~wire/grant.ts';
import type { ClusterIdentity } from '~wire/snapshot.ts';

export type GrantServer = Pick<ClusterIdentity, 'product' | 'hasIdentities'>;

export function explainGrant(grant: Grant | null, server: GrantServer): string {
  const identityHint = server.hasIdentities
    ? ' A view-only identity has full read access and no write access.'
    : '';
  switch (grant?.kind) {
    case undefined:
      return 'Its permissions are unknown.';
    case 'unrestricted':
      return `It has full access: anyone with its key can change anything in the cluster.${identityHint || ' A restricted certificate is read-only but cannot see instances or warnings.'}`;
    case 'identity':
      return 'It has the permissions of its groups.';
    case 'restricted':
      return grant?.projects.length === 0
        ? `It has read-only access to the cluster and cannot see instances or warnings.${identityHint || ' To show instances, give it access to their projects. This also lets it modify them.'}`
        : `It can read the cluster and the instances in these projects. Anyone with its key can modify their instances, profiles and images.${identityHint}`;
  }
}
