/**
 * Detects Unicode characters that look like YAML syntax but are not. They are common in text copied from web
 * pages and chats.
 */

type LookAlike = { name: string; plain: string };

const NAMES: ReadonlyMap<string, string> = new Map([
  ['\u00a0', 'non-breaking space'],
  ['\u200b', 'zero-width space'],
  ['\ufeff', 'byte-order mark'],
  ['\u2011', 'non-breaking hyphen'],
  ['\u2022', 'bullet'],
  ['\uff1a', 'full-width colon'],
]);

/** Any space character except U+0020. */
const BLANK = String.raw`(?! )[\p{Zs}\u200b\ufeff]`;
/**
 * Each pattern matches a look-alike character in a position where YAML requires ASCII. Inside a value, any
 * character is allowed.
 */
const PATTERNS: readonly (readonly [place: RegExp, plain: string, usually: string])[] = [
  // Unusual spaces in the indentation, on either side of a key's colon, or after a list hyphen.
  [
    new RegExp(String.raw`^(?:[ \t]*(?:- +)*[\w"']+(?:[ \t]*:)?|[ \t]*-|[ \t]*)(?<odd>${BLANK})`, 'u'),
    'space',
    'Unicode space',
  ],
  // Look-alikes of list hyphens, key colons and opening quotes. A `name` value may start with a curly quote.
  [/^\s*(?<odd>[\u2010\u2011\u2013\u2014\u2022])\s/u, 'hyphen', 'dash'],
  [/^\s*(?:- +)*\w+(?<odd>\uff1a)/u, 'colon', 'colon'],
  [/^\s*(?:- +)*(?:(?!name:)\w+: +)?(?<odd>[\u2018-\u201f])/u, 'quote', 'curly quote'],
];

export function findLookAlike(text: string): (LookAlike & { line: number }) | null {
  for (const [index, line] of text
    .replace(/^\ufeff/, '')
    .split('\n')
    .entries()) {
    for (const [pattern, plain, defaultName] of PATTERNS) {
      const odd = pattern.exec(line)?.groups?.['odd'];
      if (odd === undefined) continue;
      const code = odd.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
      return { name: `${NAMES.get(odd) ?? defaultName} (U+${code})`, plain, line: index + 1 };
    }
  }
  return null;
}
