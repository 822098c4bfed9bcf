/** Statuses that Rollcall has no rule for. */

import type { Member } from '#core/wire/snapshot.ts';
import type { Finding } from '../finding.ts';
import { type ProblemKind, has, is, subjectOf, textParam, was } from '../kind.ts';
import { namesWithBe } from '../phrases.ts';
import { byMemberList } from '../recovery.ts';
import { type Situation, membersWhere } from '../situation.ts';

/**
 * The maximum number of distinct server messages to quote. Additional messages usually differ only in
 * timestamps or names.
 */
const MAX_MESSAGES = 2;

export function serverMessages(members: readonly Member[]): string {
  const messages = [...new Set(members.map((member) => member.message.replace(/\.$/, '')))].filter(
    (text) => text !== '',
  );
  return messages.length === 0 || messages.length > MAX_MESSAGES ? '' : `: ${messages.join('; ')}`;
}

export const withUnusualStatus = (situation: Situation, isBlocked: boolean): Finding[] =>
  membersWhere(
    situation,
    ({ shape, word }) => shape === 'attention' && (word === 'Blocked') === isBlocked,
  ).map((member) => ({
    subject: subjectOf(member),
    level: 'degraded',
    since: member.statusSince,
    params: { status: member.status },
  }));

export const unknownStatus: ProblemKind = {
  detect: (situation) => withUnusualStatus(situation, false),
  recovery: byMemberList,
  notifies: 'faults',
  label: 'unknown status',
  wording: {
    present: is('in an unrecognized status'),
    past: was('in an unrecognized status'),
    resolved: has('a known status again'),
  },
  groupBy: ({ params }) => params,
  sentence: ({ first, members }, { product }) =>
    `${product} reports that ${namesWithBe(members)} "${textParam(first, 'status')}"${serverMessages(members)}.`,
  nextStep: ({ subject }) => `Check the log of the daemon on ${subject.member}.`,
};
