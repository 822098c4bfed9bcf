/**
 * Checks the client certificate's permissions. It is used only for reading, so any write permission is
 * unnecessary.
 */
import {
  type PermissionResult,
  type PermissionReport,
  labelsWithResult,
} from '../../lxd/read/permissions.ts';
import type { Grant } from '../../wire/grant.ts';
import { RESTRICTED_TOKEN, VIEWER_TOKEN, describeGrant } from '../../domain/grant.ts';
import { type Finding, reporterFor } from './finding.ts';

const NARROWER =
  'protect its key, or enroll with a restricted certificate, which shows neither instances nor warnings';
const VIEWER = `enroll as an identity in a read-only group: ${VIEWER_TOKEN}`;
const FEWER = 'protect its key, or put the identity in a read-only group';

const IDENTITY = `for more read access without write access, enroll as an identity in a read-only group: ${VIEWER_TOKEN}`;

/** `hasIdentities` is true if the server supports fine-grained authorization. */
type Server = { product: 'lxd' | 'incus'; hasIdentities: boolean };

/** `grant` describes the certificate's access, and is null if the server does not report it. */
export function evaluatePermissions(
  cluster: string,
  { reads, writes }: PermissionReport,
  grant: Grant | null,
  { product, hasIdentities }: Server,
): Finding[] {
  const narrower = `${NARROWER}: ${RESTRICTED_TOKEN[product]}`;
  const reporter = reporterFor(cluster, cluster);
  const changes = listOf(writes, 'allowed');
  const denied = listOf(reads, 'refused');
  const better = hasIdentities && grant?.kind !== 'identity' ? IDENTITY : null;
  return [
    checkWrites(),
    ...(denied === '' ? [] : [reporter.note('rights', `cannot read: ${denied}`, better)]),
  ];

  function checkWrites(): Finding {
    if (grant?.kind === 'unrestricted') {
      const may = changes === '' ? 'everything' : changes;
      return reporter.warning(
        'rights',
        `Rollcall's certificate is unrestricted: anyone with its key can change ${may}`,
        hasIdentities ? VIEWER : narrower,
      );
    }
    const scope = `Rollcall's certificate is ${describeGrant(grant)}`;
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
          grant?.kind === 'identity' ? FEWER : narrower,
        );
  }
}

const IN_PROJECTS: ReadonlySet<string> = new Set(['instances', 'profiles']);

const listOf = (tried: PermissionReport['reads'], right: PermissionResult): string =>
  labelsWithResult(right, tried).join(', ');
