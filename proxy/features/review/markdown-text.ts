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

/** Wraps user-written Markdown in a block quote that its content cannot end. HTML is escaped. */
export const markdownQuote = (markdown: string): string =>
  markdown
    .replaceAll(INVISIBLE, toCodePointLabel)
    .replaceAll(/<(?=[a-z/!?])/giu, '&lt;')
    .split(/\r\n|[\r\n]/)
    .map((line) =>
      `> ${line.replaceAll(/[\p{Cc}]/gu, (control) => (control === '\t' ? control : ' '))}`.trimEnd(),
    )
    .join('\n');
