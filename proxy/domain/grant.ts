/**
 * Describes the permissions of Rollcall's certificate, and lists the commands that create a token with fewer
 * permissions.
 */
import type { Grant } from '../wire/grant.ts';

export const VIEWER_TOKEN = 'lxc auth identity create tls/rollcall --group viewers';

export const RESTRICTED_TOKEN = {
  lxd: 'lxc config trust add --name rollcall --restricted',
  incus: 'incus config trust add rollcall --restricted',
} as const;

/** Describes the permissions as a phrase to put after the word "certificate". */
export function describeGrant(grant: Grant | null): string {
  if (grant === null) return 'trusted, with unknown permissions';
  const { kind, projects, groups } = grant;
  switch (kind) {
    case 'unrestricted':
      return 'unrestricted';
    case 'identity':
      return groups.length === 0
        ? 'an identity in no group'
        : `an identity in the group ${groups.join(', ')}`;
    case 'restricted':
      return projects.length === 0 ? 'restricted, with no project' : `restricted to ${projects.join(', ')}`;
  }
}
