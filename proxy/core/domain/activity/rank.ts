/** Ranks search results by how well a query matches their names. */

/**
 * A searchable item, converted to lowercase. `around` holds secondary text, where a match ranks lower than a
 * match in the name.
 */
export type RankTarget = { name: string; around: string; addresses: readonly string[] };

export const toRankTarget = (
  name: string,
  around: string,
  addresses: readonly string[] = [],
): RankTarget => ({
  name: name.toLowerCase(),
  around: around.toLowerCase(),
  addresses,
});

/** Only such words are compared with addresses, or `web 1` would match every instance in 10.0.0.0/8. */
export const hasAddressSeparator = (text: string): boolean => /[.:]/.test(text);

/** A slash separates words too, because pages and alerts name an instance as `PROJECT/NAME`. */
export const wordsOf = (text: string): string[] => text.match(/[^\s/]+/g) ?? [];

const EXACT = 0;
const PREFIX = 1;
const WORD_START = 2;
const INSIDE = 3;
const SUBSEQUENCE = 4;
/** Rank penalty that puts a match in the secondary text below the matches in the name. */
const SECONDARY_TEXT = 5;

/**
 * Returns the rank of a target (lower is better), or null if it does not match. Either the whole query
 * matches the name, or every word matches the name or the secondary text and the word ranks are summed. An
 * empty query matches all targets equally.
 */
export const rankOf = (input: string, target: RankTarget): number | null => createRanker(input)(target);

/** Like `rankOf`, but parses the query once for many targets. */
export function createRanker(input: string): (target: RankTarget) => number | null {
  const query = input.trim().toLowerCase();
  if (query === '') return () => EXACT;
  const words = wordsOf(query);
  return (target) => {
    const whole = substringRank(query, target.name);
    const summed = sumOfRanks(words, target);
    if (whole === null || summed === null) return whole ?? summed;
    return Math.min(whole, summed);
  };
}

/** Returns null if any word does not match. */
function sumOfRanks(words: readonly string[], target: RankTarget): number | null {
  let sum = 0;
  for (const word of words) {
    const rank = wordRank(word, target);
    if (rank === null) return null;
    sum += rank;
  }
  return sum;
}

function wordRank(word: string, { name, around, addresses }: RankTarget): number | null {
  if (addresses.some((address) => address.startsWith(word)) && hasAddressSeparator(word))
    return addresses.includes(word) ? EXACT : PREFIX;
  const inName = substringRank(word, name);
  if (inName !== null) return inName;
  const isAbbreviation = isSubsequence(word, name);
  if (isAbbreviation && isWordStart(name, name.indexOf(word.charAt(0)))) return SUBSEQUENCE;
  // Ignore mid-word matches here, because a short query would match almost every target.
  const nearby = substringRank(word, around);
  if (nearby !== null && nearby !== INSIDE) return SECONDARY_TEXT + nearby;
  // Scattered letters that start mid-word are often a coincidence, such as "silence" in "resilience".
  return isAbbreviation ? SECONDARY_TEXT + SUBSEQUENCE : null;
}

/** Ranks a substring match by its position. Returns null if there is no match. */
function substringRank(query: string, text: string): number | null {
  if (text === query) return EXACT;
  let at = text.indexOf(query);
  if (at < 0) return null;
  if (at === 0) return PREFIX;
  for (; at >= 0; at = text.indexOf(query, at + 1)) if (isWordStart(text, at)) return WORD_START;
  return INSIDE;
}

/** A word starts after a non-alphanumeric character, or at a boundary between letters and digits. */
function isWordStart(text: string, at: number): boolean {
  const before = text.charAt(at - 1);
  if (!/[\p{L}\p{N}]/u.test(before)) return true;
  return /\p{N}/u.test(before) !== /\p{N}/u.test(text.charAt(at));
}

function isSubsequence(query: string, text: string): boolean {
  let at = -1;
  for (const letter of query) {
    at = text.indexOf(letter, at + 1);
    if (at < 0) return false;
  }
  return true;
}
