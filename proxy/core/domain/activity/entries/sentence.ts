/** Writes the sentence of a row. Pages, the digest and reports all use it. */

import { describeDifference, describeEdit } from '#core/domain/edits/differences.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { capitalize, leading } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { instanceLink, listOf, pathOf, sentence, strong } from '#core/domain/text/parts.ts';
import { formatCount } from '#core/domain/text/quantities.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { DigestPart } from '#core/wire/digest.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { pluralOf } from '../format-event.ts';
import { actorClause } from '../operator.ts';
import {
  type Entry,
  type EntryGroup,
  ROUTINE_NOUNS,
  type RoutineWork,
  type StatePhrase,
  type VerbPhrase,
} from './entry.ts';
import { lowersProtection } from './kinds.ts';

export type SentenceOptions = {
  cluster: string;
  /** The time of the pages that names link to. Null stands for the live pages. */
  linkAtMs: number | null;
  /** The time that the reader views, which a link to an incident keeps. */
  viewedAtMs?: number | null;
  /** The size of the cluster, to say "All 3 members". */
  memberCount?: number;
  /** Names the person, and shortens long lists of differences. A table has the person in a column instead. */
  isProse?: boolean;
  /** Set where a row cannot be opened. */
  namesAll?: boolean;
};

const MAX_NAMED = 3;
/** Rollcall finds any change a moment late, so only a longer uncertainty is worth saying. */
export const LONG_GAP_MS = 30 * MINUTE_MS;
/** These need no person, as in "db restarted". */
const INTRANSITIVE: ReadonlySet<string> = new Set([
  'started',
  'stopped',
  'shut down',
  'restarted',
  'resumed',
  'moved',
]);

/** Returns the instance whose page the subject's name opens. */
export function findLinkedInstance({ subject, instances: [name, other] }: Entry): InstanceRef | null {
  const isOfInstance = ['instance', 'snapshot', 'backup'].includes(subject?.noun ?? '');
  return isOfInstance && name !== undefined && other === undefined ? parseQualifiedName(name) : null;
}

function describeSubjects(
  group: EntryGroup,
  { cluster, linkAtMs: at, memberCount, namesAll }: SentenceOptions,
): DigestPart[] {
  const noun = group[0].subject?.noun;
  if (noun === undefined) return [];
  const byName = new Map(group.map((each) => [each.subject?.name ?? '', each]));
  const link = ([text, entry]: [string, Entry]): DigestPart => {
    const instance = findLinkedInstance(entry);
    if (instance !== null) return { ...instanceLink(cluster, instance, { at }), text };
    const hasPage = noun === 'member' && entry.action !== 'member-removed';
    return hasPage ? { text, path: pathOf(['clusters', cluster, 'members', text], { at }) } : { text };
  };
  const { size } = byName;
  if (noun === 'member' && size >= MAX_NAMED && size === memberCount && group[0].action !== 'member-removed')
    return [{ text: `all ${size} members` }];
  const named = [...byName].slice(0, size > MAX_NAMED && !namesAll ? MAX_NAMED - 1 : size).map(link);
  const others =
    size > named.length ? [{ text: `${formatCount(size - named.length)} other ${pluralOf(noun)}` }] : [];
  const article =
    noun === 'instance' || noun === 'member' ? '' : `the ${size === 1 ? noun : pluralOf(noun)} `;
  return sentence`${article}${listOf([...named, ...others])}`;
}

/** Gives the values if every subject got the same ones, and otherwise the keys. */
export function describeEdits(group: EntryGroup, isShort: boolean): string {
  const texts = uniqueOf(
    group.map(({ edit }) => {
      if (edit === undefined || edit.differences.length === 0) return describeEdit(edit);
      const differences = edit.differences.toSorted(
        (a, b) => Number(lowersProtection(b)) - Number(lowersProtection(a)),
      );
      const { inherited: _inherited, ...own } = edit;
      if (isShort) return describeEdit({ ...own, differences });
      return (
        differences.map(describeDifference).join(', ') + (edit.omitted ? ` and ${edit.omitted} more` : '')
      );
    }),
  );
  return texts.length > 1
    ? nameList(group[0].edit?.differences.map(({ key }) => key) ?? [])
    : (texts[0] ?? '');
}

const OUTCOMES = {
  'still stopped': ['is still stopped', 'are still stopped'],
  'still paused': ['is still paused', 'are still paused'],
  'stopped when last seen': ['was still stopped when last seen', 'were still stopped when last seen'],
  'created again': ['was created again later', 'were created again later'],
} as const;

/** Only the words of Rollcall are capitalized, never a name. */
const capitalized = ([first, ...rest]: DigestPart[], isName: boolean): DigestPart[] =>
  first === undefined ? [] : [isName ? first : { ...first, text: capitalize(first.text) }, ...rest];

/** `link` joins a clause about the outcome to the parts. */
type Clause = { parts: DigestPart[]; link: string };
/** `by` is null if the person is unknown. `isPlural` and `startsWithName` describe the subjects. */
type Terms = { subjects: DigestPart[]; isPlural: boolean; startsWithName: boolean; by: string | null };

function describeVerb(group: EntryGroup, phrase: VerbPhrase, terms: Terms, isProse: boolean): Clause {
  const [{ edit, maintenanceOf }] = group;
  const { subjects, isPlural, startsWithName, by } = terms;
  const [verb = '', ...preposition] = phrase.verb === 'shut down' ? [phrase.verb] : phrase.verb.split(' ');
  const isAlike = group.every((each) => 'verb' in each.phrase && each.phrase.after === phrase.after);
  const ending = [
    isAlike && phrase.after,
    maintenanceOf && `during the maintenance of ${maintenanceOf}`,
    edit?.inherited && 'through a profile',
  ]
    .map((words) => (words ? ` ${words}` : ''))
    .join('');
  if (by === null && preposition.length === 0 && verb !== 'ran') {
    const auxiliary = INTRANSITIVE.has(verb) ? '' : isPlural ? 'were ' : 'was ';
    const parts = capitalized(sentence`${subjects} ${auxiliary}${strong(verb)}${ending}`, startsWithName);
    return { parts, link: 'and' };
  }
  const start =
    by !== null && isProse
      ? sentence`${leading(actorClause(by, ''))}${strong(verb)}`
      : sentence`${strong(capitalize(verb))}`;
  const parts = sentence`${start} ${preposition.map((word) => `${word} `).join('')}${subjects}${ending}`;
  return { parts, link: 'which' };
}

function describeState(
  { action }: Entry,
  phrase: StatePhrase,
  terms: Terms,
  { isProse, viewedAtMs = null }: SentenceOptions,
): Clause {
  const { subjects, isPlural, startsWithName, by } = terms;
  const { lead = '', predicate, plural = predicate, page, followsPerson } = phrase;
  const text = isPlural ? plural : predicate;
  if (followsPerson)
    return {
      parts: [{ text: isProse && by !== null ? leading(actorClause(by, text)) : capitalize(text) }],
      link: 'and',
    };
  const ending = {
    text,
    ...(page && { path: pathOf(page, { at: viewedAtMs }) }),
    ...(text === 'failed' && { isStrong: true as const }),
  };
  const words = [lead ? [{ text: lead }] : [], subjects, text ? [ending] : []].filter(
    (each) => each.length > 0,
  );
  const joined = words.flatMap((each, index) => (index === 0 ? each : [{ text: ' ' }, ...each]));
  // The title of an incident can begin with a name.
  const isName = lead === '' && (subjects.length === 0 ? action === 'incident' : startsWithName);
  return {
    parts: sentence`${capitalized(joined, isName)}${by !== null && isProse ? ` (requested by ${by})` : ''}`,
    link: lead === '' ? 'and' : isPlural ? 'and they' : 'and it',
  };
}

/** Returns the sentence up to its colon. */
export function describeMain(group: EntryGroup, options: SentenceOptions): DigestPart[] {
  const [first] = group;
  const { phrase, people, subject, outcome, atMs, sinceMs = atMs } = first;
  const subjects = describeSubjects(group, options);
  const isPlural = group.some((each) => each.subject?.name !== subject?.name);
  const startsWithName = subjects[0]?.text === subject?.name;
  const terms = { subjects, isPlural, startsWithName, by: people.length === 0 ? null : nameList(people) };
  const isProse = options.isProse === true;
  const { parts, link } =
    'verb' in phrase
      ? describeVerb(group, phrase, terms, isProse)
      : describeState(first, phrase, terms, options);
  const times = !isPlural && group.length > 1 ? ` (${formatCount(group.length)} times)` : '';
  const unseen =
    atMs - sinceMs >= LONG_GAP_MS ? ` at some time in the ${formatDuration(atMs - sinceMs)} before` : '';
  return sentence`${parts}${times}${unseen}${outcome ? `, ${link} ${OUTCOMES[outcome][isPlural ? 1 : 0]}` : ''}`;
}

/** Returns what follows the differences. Different quotes are only in the row's entries. */
export function describeNotes(group: EntryGroup): string {
  const [quote, otherQuote] = uniqueOf(group.map((each) => each.quote ?? null));
  return [group[0].note, quote && !otherQuote && `“${quote}”`].filter(Boolean).join(', ');
}

/** The result has no final period. The parts of an incident do not change its sentence. */
export function describeGroup(whole: EntryGroup, options: SentenceOptions): DigestPart[] {
  const group: EntryGroup = whole[0].action === 'incident' ? [whole[0]] : whole;
  const details = [describeEdits(group, options.isProse === true), describeNotes(group)].filter(Boolean);
  return sentence`${describeMain(group, options)}${details.length === 0 ? '' : `: ${details.join(', ')}`}`;
}

export const plainText = (parts: readonly DigestPart[]): string => parts.map(({ text }) => text).join('');

/** The entries of recent jobs stay in memory, and are searched for again with each request. */
const searchTexts = new WeakMap<Entry, string>();

/** The words that a search can find an entry by. */
export function searchText(entry: Entry): string {
  const known = searchTexts.get(entry);
  if (known !== undefined) return known;
  const words = plainText(describeGroup([entry], { cluster: '', linkAtMs: null }));
  const text = [words, entry.action, ...entry.people, ...entry.members].join(' ').toLowerCase();
  searchTexts.set(entry, text);
  return text;
}

/** Returns a text such as `61 short-lived instances and 25 scheduled snapshots`. */
export function describeRoutine(work: readonly RoutineWork[]): string {
  const byNoun = Map.groupBy(work, ({ noun }) => noun);
  const counts = ROUTINE_NOUNS.flatMap((noun) => {
    const byId = new Map(byNoun.get(noun)?.map(({ id, count = 1 }) => [id, count]));
    const size = [...byId.values()].reduce((sum, count) => sum + count, 0);
    return size === 0 ? [] : `${formatCount(size)} ${noun}${size === 1 ? '' : 's'}`;
  });
  return nameList(counts, { max: counts.length });
}
