import { hasWords } from '../../lib/rows.ts';
import { type TimelineFilter, wants } from '../../url/timeline-filter.ts';
import type { Happening } from './happening.ts';

export const wantsMember = ({ member }: TimelineFilter, name: string): boolean => hasWords(name, member);

/** Applies the member and search filters to an entry. `member` is null for a cluster-wide entry. */
export const wantsWords = (filter: TimelineFilter, member: string | null, words: string): boolean =>
  (filter.member === '' || (member !== null && wantsMember(filter, member))) &&
  hasWords(`${member ?? ''} ${words}`, filter.text);

export const wantsHappening = (filter: TimelineFilter, { kind, member, text, by }: Happening): boolean =>
  wants(filter, kind) && wantsWords(filter, member, `${text} ${by ?? ''}`);
