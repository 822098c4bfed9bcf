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
import { pluralOf } from '../format-event.ts';
import { actorClause } from '../operator.ts';
import { type Entry, type EntryGroup, ROUTINE_NOUNS, type RoutineWork } from './entry.ts';
import { lowersProtection } from './kinds.ts';

export type SentenceOptions = {
  cluster: string;
  /** The time of the pages that names link to. Null stands for the live pages. */
  linkAtMs: number | null;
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

function describeSubjects(
  group: EntryGroup,
  { cluster, linkAtMs: at, memberCount, namesAll }: SentenceOptions,
): DigestPart[] {
  const noun = group[0].subject?.noun;
  if (noun === undefined) return [];
  const byName = new Map(group.map((each) => [each.subject?.name ?? '', each]));
  const link = ([text, { instances, action }]: [string, Entry]): DigestPart => {
    const [instance, other] = instances;
    if (instance !== undefined && other === undefined && noun !== 'member')
      return { ...instanceLink(cluster, parseQualifiedName(instance), { at }), text };
    const hasPage = noun === 'member' && action !== 'member-removed';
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
function describeEdits(group: EntryGroup, isShort: boolean): string {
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

/** The result has no final period. The parts of an incident do not change its sentence. */
export function describeGroup(whole: EntryGroup, options: SentenceOptions): DigestPart[] {
  const [first] = whole;
  const group: EntryGroup = first.action === 'incident' ? [first] : whole;
  const { phrase, people, subject, edit, note, atMs, sinceMs = atMs } = first;
  const subjects = describeSubjects(group, options);
  const count = new Set(group.map((each) => each.subject?.name)).size;
  const startsWithName = subjects[0]?.text === subject?.name;
  const by = people.length === 0 ? null : nameList(people);
  let [main, link]: [DigestPart[], string] = [[], 'and'];
  if ('verb' in phrase) {
    const [verb = '', ...preposition] = phrase.verb === 'shut down' ? [phrase.verb] : phrase.verb.split(' ');
    const object = sentence`${preposition.map((word) => `${word} `).join('')}${subjects}`;
    if (by === null && preposition.length === 0 && verb !== 'ran') {
      const auxiliary = INTRANSITIVE.has(verb) ? '' : count === 1 ? 'was ' : 'were ';
      main = capitalized(sentence`${subjects} ${auxiliary}${strong(verb)}`, startsWithName);
    } else if (by !== null && options.isProse)
      [main, link] = [sentence`${leading(actorClause(by, ''))}${strong(verb)} ${object}`, 'which'];
    else [main, link] = [sentence`${strong(capitalize(verb))} ${object}`, 'which'];
    const afters = uniqueOf(
      group.map((each) => ('verb' in each.phrase ? (each.phrase.after ?? null) : null)),
    );
    const after = afters.length > 1 ? afters[0]?.replace(/^.*for the/, 'for the') : afters[0];
    main = sentence`${main}${after ? ` ${after}` : ''}${edit?.inherited ? ' through a profile' : ''}`;
  } else {
    const { lead = '', predicate, plural = predicate, path } = phrase;
    const full = count === 1 ? predicate : plural;
    // The sentence of an action in Rollcall begins with its user.
    const isOwn = by !== null && !options.isProse && subject === null && full.startsWith(`${by} `);
    const text = isOwn ? capitalize(full.slice(by.length + 1)) : full;
    const ending = { text, ...(path && { path }), ...(text === 'failed' && { isStrong: true as const }) };
    const words = [lead ? [{ text: lead }] : [], subjects, text ? [ending] : []].filter(
      (each) => each.length > 0,
    );
    const joined = words.flatMap((each, index) => (index === 0 ? each : [{ text: ' ' }, ...each]));
    // The title of an incident and the sentence of an action in Rollcall can begin with a name.
    const isName =
      lead === '' && (subject === null ? /^(?:incident|rollcall-)/.test(first.action) : startsWithName);
    if (lead !== '') link = count === 1 ? 'and it' : 'and they';
    const requester = by !== null && options.isProse && !first.action.startsWith('rollcall-');
    main = sentence`${capitalized(joined, isName)}${requester ? ` (requested by ${by})` : ''}`;
  }
  const times = count === 1 && group.length > 1 ? ` (${formatCount(group.length)} times)` : '';
  const unseen =
    atMs - sinceMs >= LONG_GAP_MS ? ` at some time in the ${formatDuration(atMs - sinceMs)} before` : '';
  const [quote, otherQuote] = uniqueOf(group.map((each) => each.quote ?? null));
  const details = [
    describeEdits(group, options.isProse === true),
    note,
    quote && !otherQuote && `“${quote}”`,
  ].filter(Boolean);
  const outcome = first.outcome ? `, ${link} ${OUTCOMES[first.outcome][count === 1 ? 0 : 1]}` : '';
  return sentence`${main}${times}${unseen}${outcome}${details.length === 0 ? '' : `: ${details.join(', ')}`}`;
}

export const plainText = (parts: readonly DigestPart[]): string => parts.map(({ text }) => text).join('');

/** The words that a search can find an entry by. */
export function searchText(entry: Entry): string {
  const text = plainText(describeGroup([entry], { cluster: '', linkAtMs: null }));
  return [text, entry.action, ...entry.people, ...entry.members].join(' ').toLowerCase();
}

/** Returns a text such as `61 short-lived instances and 25 scheduled snapshots`. */
export function describeRoutine(work: readonly RoutineWork[]): string {
  const byNoun = Map.groupBy(work, ({ noun }) => noun);
  const counts = ROUTINE_NOUNS.flatMap((noun) => {
    const { size } = new Set(byNoun.get(noun)?.map(({ id }) => id));
    return size === 0 ? [] : `${formatCount(size)} ${noun}${size === 1 ? '' : 's'}`;
  });
  return nameList(counts, { max: counts.length });
}
