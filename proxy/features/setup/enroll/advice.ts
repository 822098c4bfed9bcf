/** Describes a certificate's permissions and suggests safer alternatives. */

import { idFromName } from '#core/config/values.ts';
import { readOnlyAdvice } from '#core/domain/access/grant.ts';
import { type PermissionResult, type PermissionCheck, labelsWithResult } from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { Enrolled } from './enroll.ts';

export const listOf = (tried: readonly PermissionCheck[], right: PermissionResult): string =>
  labelsWithResult(right, tried).join(', ') || 'nothing';

/**
 * Returns a `warning` if the certificate has write access, because a stolen key could then modify the
 * cluster. Otherwise `better` explains how this server can show more without write access.
 */
export function adviceFor({ name, product, rights, grant, hasIdentities }: Enrolled): {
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
        : `, or enroll with a restricted certificate with no projects and add ${product === 'incus' ? 'the authorization scriptlet' : 'a metrics certificate'}: see docs/enrollment.md`;
  if (changes !== 'nothing')
    return {
      warning: `this certificate can change ${changes}${scope}, which Rollcall does not need: protect its key${instead}. To keep it without further warnings, set allowWriteAccess: true`,
      better: null,
    };
  const canImprove =
    grant?.kind === 'identity'
      ? labelsWithResult('refused', rights.reads).length > 0
      : grant?.kind === 'restricted' && grant.scriptlet !== true;
  const limit = grant?.kind === 'identity' ? 'read everything' : 'see every instance';
  return {
    warning: null,
    better: canImprove
      ? `This certificate cannot ${limit}. On ${name}, ${readOnlyAdvice({ product, hasIdentities }, grant, idFromName(name), INVOCATION.command)}`
      : null,
  };
}

/** Returns a clause, or null if there are no such names. */
export function describeUnresolved(hosts: readonly string[]): string | null {
  if (hosts.length === 0) return null;
  const [names, members, them] =
    hosts.length === 1
      ? [`name ${hosts.join()} does`, 'that member', 'it']
      : [`names ${hosts.join(', ')} do`, 'those members', 'them'];
  return `the host ${names} not resolve on this machine, so Rollcall cannot probe ${members}. Add ${them} to DNS or /etc/hosts: see docs/configuration.md#host-names`;
}
