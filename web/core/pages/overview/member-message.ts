/** Decides what the members table shows of the server's message. */

import { plainMessage } from '~domain/text/plain-message.ts';
import { versionsDiffer } from '#web/lib/status/member-version.ts';
import type { MemberRow } from './member-rows.ts';

type Row = Pick<MemberRow, 'member' | 'lxd' | 'snapshot'>;

/**
 * The server's standard messages, each with the condition under which the row already says the same. They are matched
 * by text because they have no code, so a message with new wording is shown.
 */
const STANDARD_MESSAGES: readonly (readonly [message: RegExp, isRedundant: (row: Row) => boolean])[] = [
  [/^Fully operational$/, () => true],
  [/^(?:No|Last) heartbeat(?: [\d:+ -]+(?:UTC)?)?$/, ({ lxd }) => lxd.shape === 'offline'],
  [/^Unavailable due to maintenance$/, ({ lxd }) => lxd.shape === 'evacuated'],
  // The rows' versions show which members are ahead and which are behind.
  [/^LXD version is newer than other members$/, ({ member }) => member.upgrade === 'waiting'],
  [
    /^(?:LXD version is older than other members|Needs updating to newer version)$/,
    ({ snapshot }) => versionsDiffer(snapshot),
  ],
];

/** Empty while the member list is too old to show. */
export const messageOf = ({ member, lxd }: Row, format?: (atMs: number) => string): string =>
  lxd.stale ? '' : plainMessage(member.message, format);

/** Empty unless the message adds something to the row. */
export function unusualMessageOf(row: Row): string {
  const message = messageOf(row);
  return STANDARD_MESSAGES.some(([text, isRedundant]) => text.test(message) && isRedundant(row))
    ? ''
    : message;
}
