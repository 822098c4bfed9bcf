/**
 * Escapes untrusted text for Markdown, so it cannot add formatting or break out of its line or table cell.
 */

import { toCodePointLabel } from '#core/util/escape-control-characters.ts';

/** Invisible characters and bidirectional controls, which reorder the surrounding text. */
const INVISIBLE =
  /[\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\u{e0000}-\u{e007f}]/gu;

/**
 * URLs are rendered as inline code, so they can be copied but are not clickable. The pattern excludes
 * characters that would end the code span or cell.
 */
const URL_IN_TEXT = /((?:https?|wss?):\/\/[!-;=?-_a-{}~]+)/iu;

/**
 * Characters that renderers treat inconsistently are written as numeric character references, which are
 * always literal. This includes `@`, `#` and the colon of other URLs, which could become mentions or links.
 */
const ESCAPE_AS_ENTITY = /[&<>|\\`@#$]|:(?=\/\/)|(?<=\bwww)\./giu;
const ESCAPE_WITH_BACKSLASH = /[*_[\]~!]/gu;

/** At the start of a line, these would begin a list or turn the previous line into a heading. */
const AT_START = /^(?:[-+=]|\d{1,9}(?=[.)](?: |$)))/u;

/** Returns a single line with all Markdown and HTML syntax escaped. */
export const markdownText = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\s]+/gu, ' ')
    .trim()
    .split(URL_IN_TEXT)
    .map((piece, index) => (index % 2 === 1 ? `\`${piece}\`` : escapeInline(piece)))
    .join('')
    .replace(AT_START, (start) => (/\d/.test(start) ? `${start}\\` : `\\${start}`));

const escapeInline = (text: string): string =>
  text
    .replaceAll(ESCAPE_AS_ENTITY, (character) => `&#${character.codePointAt(0)};`)
    .replaceAll(ESCAPE_WITH_BACKSLASH, String.raw`\$&`)
    .replaceAll(INVISIBLE, (character) => toCodePointLabel(character).replaceAll(/[[\]]/g, String.raw`\$&`));

/** Percent-encodes invisible characters and those that would end a Markdown link. */
const href = (url: string): string =>
  url.toWellFormed().replaceAll(/[^!-~]|[<>|\\`]/gu, (character) => encodeURIComponent(character));

export const markdownLink = (label: string, url: string): string =>
  `[${markdownText(label)}](<${href(url)}>)`;

const TAG_START = /<(?=[a-z/!?])/giu;
/** Roughly matches code spans and fenced blocks. It only chooses between two safe forms. */
const CODE = /(`+|~~~)[^]*?\1/gu;

/**
 * Code would show an escape literally, and renderers disagree on where code ends. A text with such code therefore
 * becomes a single code block, whose fence is longer than any in the text.
 */
function withoutHtml(markdown: string): string {
  const hasTagInCode = markdown.match(CODE)?.some((code) => code.search(TAG_START) !== -1) ?? false;
  if (!hasTagInCode) return markdown.replaceAll(TAG_START, '&lt;');
  let fence = '````';
  while (markdown.includes(fence)) fence += '`';
  return `${fence}markdown\n${markdown}\n${fence}`;
}

/** Wraps user-written Markdown in a block quote that its content cannot end. HTML stays text. */
export const markdownQuote = (markdown: string): string =>
  withoutHtml(markdown.replaceAll(INVISIBLE, toCodePointLabel))
    .split(/\r\n|[\r\n]/)
    .map((line) =>
      `> ${line.replaceAll(/[\p{Cc}]/gu, (control) => (control === '\t' ? control : ' '))}`.trimEnd(),
    )
    .join('\n');
