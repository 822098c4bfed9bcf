/** Decides what the members table shows of the server's message. */

import { plainMessage } from '~domain/text/plain-message.ts';
import { versionsDiffer } from '../../../lib/status/member-version.ts';
import type { MemberRow } from './member-rows.ts';

type Row = Pick<MemberRow, 'member' | 'lxd' | 'conclusion' | 'snapshot'>;

/**
 * The server's standard messages, each with the words in the Status column that already say the same. They are matched
 * by text because they have no code, so a message with new wording is shown.
 */
const STANDARD_MESSAGES: readonly (readonly [message: RegExp, status: RegExp])[] = [
  [/^Fully operational$/, /^/],
  [/^(?:No|Last) heartbeat(?: [\d:+ -]+(?:UTC)?)?$/, /Offline/],
  [/^Unavailable due to maintenance$/, /evacuat|restoring|maintenance/i],
  // The Version column says "newer".
  [/^LXD version is newer than other members$/, /^Waiting/],
];

/** While the versions differ, the Version column shows which members are behind. */
const OUTDATED = /^(?:LXD version is older than other members|Needs updating to newer version)$/;

/** Empty while the member list is too old to show. */
export const messageOf = ({ member, lxd }: Row): string => (lxd.stale ? '' : plainMessage(member.message));

/** Empty unless the message adds something to the row. */
export function unusualMessageOf(row: Row): string {
  const message = messageOf(row);
  if (OUTDATED.test(message) && versionsDiffer(row.snapshot)) return '';
  const status = `${row.conclusion.word} ${row.conclusion.note ?? ''}`;
  return STANDARD_MESSAGES.some(([text, words]) => text.test(message) && words.test(status)) ? '' : message;
}
