/**
 * The commands that replace an unrestricted certificate with a read-only one. docs/enrollment.md has the same
 * steps.
 */
import { shellWord } from './cli.ts';
import { RESTRICTED_TOKEN, VIEWER_TOKEN } from '~domain/grant.ts';
import type { Server } from './grant-means.ts';

export { RESTRICTED_TOKEN, VIEWER_TOKEN };

type Subject = Server & {
  /** The cluster's name in the configuration. */
  name: string;
  from: 'file' | 'environment' | 'demo';
};

/** `command` is null if a name cannot be entered in a terminal. */
export type Step = { what: string; command: string | null };

export const VIEWERS_GROUP =
  'lxc auth group create viewers && lxc auth group permission add viewers server viewer';

/** `configOption` is the flag for the configuration file with a leading space, or an empty string. */
export function stepsToNarrower(subject: Subject, configOption: string | null): Step[] {
  const { name, product, from } = subject;
  const word = shellWord(name);
  const enroll = (options: string): string | null =>
    word === null || configOption === null ? null : `npx rollcall enroll ${options} TOKEN${configOption}`;
  const token = subject.hasIdentities
    ? [
        {
          what: '1. On a cluster member, create a view-only group (once)',
          command: VIEWERS_GROUP,
        },
        { what: 'Then create a token for an identity in that group', command: VIEWER_TOKEN },
      ]
    : [
        {
          what: '1. On a cluster member, create a token',
          command: RESTRICTED_TOKEN[product ?? 'lxd'],
        },
      ];
  return [
    ...token,
    from === 'file'
      ? {
          what: '2. Run this on the Rollcall host. It replaces the certificate immediately and prints the command to remove the old one',
          command: enroll(`--renew ${word}`),
        }
      : {
          what: '2. Run this on the Rollcall host. Then unset the LXD_* variables, restart Rollcall, and remove the old certificate from the cluster',
          command: enroll(`--name ${word}`),
        },
  ];
}
