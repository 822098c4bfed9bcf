/** Words a change that Rollcall found between two polls. */

import { describeMemberEdit } from '#core/domain/edits/member-config.ts';
import { plainMessage } from '#core/domain/text/plain-message.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import { describeObservedChange } from '../change.ts';
import { instancePhrase, withOutcome } from '../problem-changes.ts';
import { type StatePhrase, type Wording, state } from './entry.ts';
import type { JoinedAction } from './joined-action.ts';

/** Returns `LXD` or `Incus` for a version that the cluster has run. */
export type ProductOfVersion = (version: string) => string | undefined;

const passive = (rest: string): StatePhrase => state(`was ${rest}`, `were ${rest}`);

function describeVersion({ before, after }: RecordedChange, productOf: ProductOfVersion): StatePhrase {
  const [earlier, later] = [before, after].map((version) => productOf(version ?? ''));
  if (earlier && later && earlier !== later)
    return passive(`migrated from ${earlier} ${before} to ${later} ${after}`);
  const isNewer = (after ?? '').localeCompare(before ?? '', 'en', { numeric: true }) > 0;
  const from = [earlier ?? later, before].filter(Boolean).join(' ');
  return passive(`${isNewer ? 'upgraded' : 'downgraded'} from ${from} to ${after}`);
}

function phraseOfChange(
  change: RecordedChange,
  hasAuthor: boolean,
  productOf: ProductOfVersion,
): Pick<Wording, 'phrase' | 'note'> {
  const { kind, before, after } = change;
  const text = describeObservedChange(change);
  switch (kind) {
    case 'version':
      return { phrase: describeVersion(change, productOf) };
    case 'member-added':
    case 'reboot':
    case 'answering':
      return { phrase: state(text) };
    case 'member-removed':
      return { phrase: hasAuthor ? { verb: 'removed', after: 'from the cluster' } : state(text) };
    case 'member-renamed':
      return { phrase: { verb: `renamed ${before} to` } };
    case 'daemon-restart':
      return { phrase: { lead: 'the daemon of', ...state('restarted') } };
    case 'status':
      return { phrase: state(`became ${after}`) };
    case 'kernel':
      return { phrase: state(`changed from kernel ${before} to ${after}`) };
    case 'healing':
      return before === null
        ? { phrase: passive(text) }
        : { phrase: { lead: 'healing restarted the instances of', predicate: '' }, note: before };
    case 'roles':
    case 'leader':
      return hasAuthor ? { phrase: { verb: 'changed' }, note: text } : { phrase: { predicate: text } };
    case 'groups':
    case 'failure-domain':
    case 'description':
      return { phrase: { verb: 'changed' }, note: text };
    case 'config':
      return { phrase: { verb: 'changed' }, note: describeMemberEdit(change) };
    default:
      return change.member === null
        ? { phrase: { predicate: text } }
        : { phrase: { predicate: '' }, note: text };
  }
}

export function describeStoredChange(
  joined: JoinedAction,
  stored: RecordedChange,
  productOf: ProductOfVersion,
): Wording {
  const change = withOutcome(stored);
  const { kind, member, before, after, note, sinceMs } = change;
  const time = sinceMs === null ? {} : { sinceMs };
  if (kind === 'instance-problem') {
    const phrase = { predicate: instancePhrase(after, sinceMs) ?? '' };
    return { subject: { noun: 'instance', name: before ?? '' }, phrase, ...time, ...(note && { note }) };
  }
  const hasQuote = note && !['reboot', 'maintenance'].includes(kind);
  return {
    subject: member === null ? null : { noun: 'member', name: member },
    ...phraseOfChange(change, joined.main.people.length > 0, productOf),
    ...time,
    ...(hasQuote && { quote: plainMessage(note) }),
  };
}
