/**
 * Checks the client certificate's permissions. It is used only for reading, so any write permission is
 * unnecessary.
 */

import type { ClusterConfig } from '#core/config/config.ts';
import {
  RESTRICTED_TOKEN,
  describeGrant,
  describeOutdatedScriptlet,
  installScriptletCommand,
  readOnlyAdvice,
  readOnlyMethod,
  viewerToken,
} from '#core/domain/access/grant.ts';
import {
  type PermissionResult,
  type PermissionReport,
  labelsWithResult,
} from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { Grant } from '#core/wire/grant.ts';
import { type Finding, reporterFor } from './finding.ts';

const NARROWER = 'protect its key, or enroll with a restricted certificate';
const VIEWER = 'enroll as an identity in a read-only group';
const FEWER = 'protect its key, or put the identity in a read-only group';

const DELIBERATE = 'if the write access is intended, set allowWriteAccess: true for the cluster';

/** `hasIdentities` is true if the server supports fine-grained authorization. */
type Server = { product: 'lxd' | 'incus'; hasIdentities: boolean };

/** `grant` describes the certificate's access, and is null if the server does not report it. */
export function evaluatePermissions(
  { key, name, metrics, monitoring }: Pick<ClusterConfig, 'key' | 'name' | 'metrics' | 'monitoring'>,
  { reads, writes }: PermissionReport,
  grant: Grant | null,
  { product, hasIdentities }: Server,
): Finding[] {
  const narrower = `${NARROWER}: ${RESTRICTED_TOKEN[product]}`;
  const reporter = reporterFor(name, name);
  const changes = listOf(writes, 'allowed');
  const denied = listOf(reads, 'refused');
  const server = { product, hasIdentities };
  const isInUse = {
    // An identity that cannot read something lacks a group.
    identity: false,
    scriptlet: grant?.scriptlet === true,
    metrics: metrics !== undefined,
  }[readOnlyMethod(server)];
  // Only an identity can read warnings without write access.
  const wouldHelp = hasIdentities || denied !== 'warnings';
  const better = isInUse || !wouldHelp ? null : readOnlyAdvice(server, grant, key, INVOCATION.command);
  const outdated = describeOutdatedScriptlet(grant);
  const update = `run "${installScriptletCommand(key, INVOCATION.command)}"; see docs/enrollment.md#update-the-scriptlet`;
  return [
    checkWrites(),
    ...(outdated === null ? [] : [reporter.warning('rights', outdated, update)]),
    ...(denied === '' ? [] : [reporter.note('rights', `cannot read: ${denied}`, better)]),
  ];

  function checkWrites(): Finding {
    const scope = `Rollcall's certificate is ${describeGrant(grant)}`;
    if (monitoring?.allowWriteAccess === true && (changes !== '' || grant?.kind === 'unrestricted'))
      return reporter.ok('rights', `${scope}, and allowWriteAccess permits its write access`);
    if (grant?.kind === 'unrestricted') {
      const may = changes === '' ? 'everything' : changes;
      return reporter.warning(
        'rights',
        `Rollcall's certificate is unrestricted: anyone with its key can change ${may}`,
        `${hasIdentities ? `${VIEWER}: ${viewerToken(grant)}` : narrower}; ${DELIBERATE}`,
      );
    }
    const unknownWrites = listOf(writes, 'unknown');
    if (changes === '' && unknownWrites !== '')
      return reporter.note('rights', `${scope}; unknown whether it can change ${unknownWrites}`, null);
    if (changes === '') return reporter.ok('rights', `${scope}, and is read-only`);
    // The server cannot grant read-only access to a project, so warn only about write permissions outside
    // projects.
    const beyond = listOf(
      writes.filter(({ what }) => !IN_PROJECTS.has(what)),
      'allowed',
    );
    return beyond === '' && grant !== null && grant.projects.length > 0
      ? reporter.note('rights', `${scope}, and can change ${changes} there`, 'protect its key')
      : reporter.warning(
          'rights',
          `${scope}, but can change ${changes}`,
          `${grant?.kind === 'identity' ? FEWER : narrower}; ${DELIBERATE}`,
        );
  }
}

const IN_PROJECTS: ReadonlySet<string> = new Set(['instances', 'profiles']);

const listOf = (tried: PermissionReport['reads'], right: PermissionResult): string =>
  labelsWithResult(right, tried).join(', ');
