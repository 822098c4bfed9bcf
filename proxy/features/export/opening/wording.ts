/** Formats times, lists and tenses for the opening paragraph. */
import { formatUtc } from '../format-time.ts';

export type TimeFormat = (atMs: number) => string;

/** Returns a formatter for the times of one paragraph. It includes the date whenever the date changes. */
export function createTimeFormat(): TimeFormat {
  let day = '';
  return (atMs) => {
    const [date = '', time = ''] = formatUtc(atMs).slice(0, 19).split(' ');
    const formatted = date === day ? time : `${date} ${time}`;
    day = date;
    return formatted;
  };
}

const MAX_NAMES = 8;
const LIST = new Intl.ListFormat('en-GB');

/** Formats `a, b and c`, or `a, b and 7 more` for a long list. */
export function listOf(names: readonly string[]): string {
  const unique = [...new Set(names)];
  if (unique.length <= MAX_NAMES) return LIST.format(unique);
  return LIST.format([...unique.slice(0, MAX_NAMES - 1), `${unique.length - MAX_NAMES + 1} more`]);
}

export const wasOrWere = (count: number): string => (count === 1 ? 'was' : 'were');

const PAST_TENSE: Readonly<Record<string, string>> = {
  is: 'was',
  are: 'were',
  has: 'had',
  have: 'had',
  does: 'did',
  do: 'did',
  can: 'could',
  cannot: 'could not',
  keeps: 'kept',
  responds: 'responded',
  refuses: 'refused',
  rejects: 'rejected',
  presents: 'presented',
  reports: 'reported',
  runs: 'ran',
  restarts: 'restarted',
};
const PRESENT_TENSE = new RegExp(`(?<= )(?:${Object.keys(PAST_TENSE).join('|')})(?= |$)`, 'g');

/** Converts the text of a problem, such as `lxd-2 is offline`. Other verbs stay as they are. */
export const inPastTense = (text: string): string =>
  text.replaceAll(PRESENT_TENSE, (verb) => PAST_TENSE[verb] ?? verb);

/** Lowercases the first word for use inside a sentence, unless it can be a name. */
export const asClause = (text: string): string =>
  text.replace(/^(?:The|A|An|No|Only|Quorum|Storage|Pool|Network|Instance|Memory|History)(?= )/, (word) => word.toLowerCase());
