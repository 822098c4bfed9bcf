/**
 * The commands that replace an unrestricted certificate with a read-only one. docs/enrollment.md has the same
 * steps.
 */

import { RESTRICTED_TOKEN, VIEWERS_GROUP, VIEWER_TOKEN, viewerToken } from '~domain/access/grant.ts';
import { shellQuote } from '~domain/text/shell.ts';
import type { Grant } from '~wire/grant.ts';
import type { GrantServer } from './explain-grant.ts';

export { RESTRICTED_TOKEN, VIEWERS_GROUP, VIEWER_TOKEN };

type EnrolledCluster = GrantServer & {
  /** The cluster's name in the configuration. */
  name: string;
  grant?: Grant | null;
  from: 'file' | 'environment' | 'demo';
};

/** `command` is null if a name cannot be entered in a terminal. */
export type CommandStep = { description: string; command: string | null };

/** `configOption` is the flag for the configuration file with a leading space, or an empty string. */
export function readOnlyCertificateSteps(
  subject: EnrolledCluster,
  configOption: string | null,
  rollcall: string,
): CommandStep[] {
  const { name, product, from } = subject;
  const quotedName = shellQuote(name);
  const enroll = (options: string): string | null =>
    quotedName === null || configOption === null
      ? null
      : `${rollcall} enroll ${options} TOKEN${configOption}`;
  const token = subject.hasIdentities
    ? [
        {
          description: '1. On an LXD server, create a view-only group (once)',
          command: VIEWERS_GROUP,
        },
        {
          description: 'Then create a token for an identity in that group',
          command: viewerToken(subject.grant ?? null),
        },
      ]
    : [
        {
          description: `1. On an ${product === 'incus' ? 'Incus' : 'LXD'} server, create a token`,
          command: RESTRICTED_TOKEN[product ?? 'lxd'],
        },
      ];
  return [
    ...token,
    from === 'file'
      ? {
          description:
            '2. Run this on the Rollcall host. It replaces the certificate immediately and prints the command to remove the old one',
          command: enroll(`--renew ${quotedName}`),
        }
      : {
          description:
            '2. Run this on the Rollcall host. Then unset the LXD_* variables, restart Rollcall, and remove the old certificate from the trust store',
          command: enroll(`--name ${quotedName}`),
        },
  ];
}
