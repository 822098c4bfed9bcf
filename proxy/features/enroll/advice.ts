/** Describes a certificate's permissions and suggests safer alternatives. */
import type { Enrolled } from './enroll.ts';
import { type PermissionResult, type PermissionCheck, labelsWithResult } from '../../lxd/read/permissions.ts';

export const listOf = (tried: readonly PermissionCheck[], right: PermissionResult): string =>
  labelsWithResult(right, tried).join(', ') || 'nothing';

/**
 * Returns a `warning` if the certificate has write access, because a stolen key could then modify the
 * cluster. If the server supports read-only identities, `better` recommends one.
 */
export function adviceFor({ rights, grant, hasIdentities }: Enrolled): {
  warning: string | null;
  better: string | null;
} {
  const changes = listOf(rights.writes, 'allowed');
  const projects = grant?.projects ?? [];
  const scope = projects.length === 0 ? '' : ` of ${projects.join(', ')}`;
  const instead =
    grant?.kind === 'identity'
      ? ', or put the identity in a read-only group'
      : hasIdentities
        ? ', or enroll as an identity in a read-only group: see docs/enrollment.md'
        : projects.length === 0
          ? ', or enroll with a restricted certificate with no projects, which shows neither instances nor warnings'
          : '. A certificate with no projects is read-only, but shows no instances';
  if (changes !== 'nothing')
    return {
      warning: `this certificate can change ${changes}${scope}, which Rollcall does not need: protect its key${instead}`,
      better: null,
    };
  const canImprove = hasIdentities && grant !== null && grant.kind !== 'identity';
  return {
    warning: null,
    better: canImprove
      ? 'An identity in a read-only group would also show instances and warnings, without write access: see docs/enrollment.md.'
      : null,
  };
}
