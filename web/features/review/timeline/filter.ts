import { hasWords } from '#web/lib/rows.ts';
import { type TimelineFilter, includesKind } from '../url/timeline-filter.ts';
import type { TimelineEvent } from './events/timeline-event.ts';

export const matchesMember = ({ member }: TimelineFilter, name: string): boolean => hasWords(name, member);

/** Applies the member and search filters to an entry. `member` is null for a cluster-wide entry. */
export const matchesText = (filter: TimelineFilter, member: string | null, entryText: string): boolean =>
  (filter.member === '' || (member !== null && matchesMember(filter, member))) &&
  hasWords(`${member ?? ''} ${entryText}`, filter.text);

export const matchesEvent = (
  filter: TimelineFilter,
  { kind, member, members = [], text, by, isOperation }: TimelineEvent,
): boolean =>
  (includesKind(filter, kind) || (isOperation === true && includesKind(filter, 'operations'))) &&
  [member, ...members].some((each) => matchesText(filter, each, `${text} ${by ?? ''}`));
