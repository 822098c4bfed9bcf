/** How an unrestricted certificate is replaced by one that may change nothing, as commands. docs/enrollment.md has the same steps. */
import { shellWord } from './cli.ts';
import { RESTRICTED_TOKEN, VIEWER_TOKEN } from '~domain/grant.ts';
import type { Server } from './grant-means.ts';

export { RESTRICTED_TOKEN, VIEWER_TOKEN };

type Subject = Server & {
  /** Of the cluster, in the settings. */
  name: string;
  from: 'file' | 'environment' | 'demo';
};

/** `command` null: a name in it cannot be typed. */
export type Step = { what: string; command: string | null };

export const VIEWERS_GROUP =
  'lxc auth group create viewers && lxc auth group permission add viewers server viewer';

/** `configOption`: what names the settings file, with a space before it, or nothing. */
export function stepsToNarrower(subject: Subject, configOption: string | null): Step[] {
  const { name, product, from } = subject;
  const word = shellWord(name);
  const enroll = (options: string): string | null =>
    word === null || configOption === null ? null : `npx rollcall enroll ${options} TOKEN${configOption}`;
  const token = subject.hasIdentities
    ? [
        {
          what: '1. On a member of the cluster, once, make a group that may only view',
          command: VIEWERS_GROUP,
        },
        { what: 'and a token for an identity in it', command: VIEWER_TOKEN },
      ]
    : [
        {
          what: '1. Make a token, on a member of the cluster',
          command: RESTRICTED_TOKEN[product ?? 'lxd'],
        },
      ];
  return [
    ...token,
    from === 'file'
      ? {
          what: "2. Run this on Rollcall's machine. It replaces the certificate at once, and prints the command that removes the old one",
          command: enroll(`--renew ${word}`),
        }
      : {
          what: "2. Run this on Rollcall's machine. Then unset the variables LXD_*, restart Rollcall, and remove the old certificate from the cluster",
          command: enroll(`--name ${word}`),
        },
  ];
}
