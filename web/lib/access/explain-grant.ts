/**
 * Explains the permissions of Rollcall's certificate and suggests a better alternative. This is a separate
 * module to keep the long texts out of the initial bundle.
 */

import { type ReadOnlyMethod, readOnlyMethod } from '~domain/access/grant.ts';
import type { Grant } from '~wire/grant.ts';
import type { ClusterIdentity } from '~wire/snapshot.ts';

export type GrantServer = Pick<ClusterIdentity, 'product' | 'hasIdentities' | 'allowWriteAccess'>;

const HINTS: Readonly<Record<ReadOnlyMethod, string>> = {
  identity: 'A view-only identity has full read access and no write access.',
  scriptlet:
    'An authorization scriptlet lets a certificate with no projects read everything except warnings.',
  metrics:
    'Without write access, this server shows only the CPU and memory of instances, to a metrics certificate.',
};

export function explainGrant(grant: Grant | null, server: GrantServer, rollcall: string): string {
  const hint = HINTS[readOnlyMethod(server)];
  switch (grant?.kind) {
    case undefined:
      return 'Its permissions are unknown.';
    case 'unrestricted':
      return server.allowWriteAccess === true
        ? 'It has full access, which the configuration accepts with allowWriteAccess.'
        : `It has full access: anyone with its key can change anything in the cluster. ${hint}`;
    case 'identity':
      return 'It has the permissions of its groups.';
    case 'restricted':
      if (grant?.scriptlet === true)
        return `An authorization scriptlet lets it view every project. To test that it has no write access, run ${rollcall} doctor.`;
      return grant?.projects.length === 0
        ? `It has read-only access to the cluster and cannot see instances or warnings. ${hint}`
        : `It can read the cluster and the instances in these projects. Anyone with its key can modify their instances, profiles and images. ${hint}`;
  }
}
