/** Escapes untrusted text for logs and terminals, so that it stays on one line and hides no characters. */

/** Control characters, line separators, bidirectional overrides and invisible characters. */
const UNSAFE_CHARACTERS =
  /\p{Cc}|[\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\u{e0000}-\u{e007f}]|\p{Cs}/gu;
const LINE_END = '\n';

export const toCodePointLabel = (character: string): string =>
  `[U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}]`;

export const escapeControlCharacters = (text: string): string =>
  text.replaceAll(UNSAFE_CHARACTERS, toCodePointLabel);

/** Escapes each line and preserves the line breaks. */
export const escapeLines = (text: string): string =>
  text.split(LINE_END).map(escapeControlCharacters).join(LINE_END);

export const formatLines = (lines: readonly string[]): string =>
  lines.map((line) => `${escapeControlCharacters(line)}\n`).join('');
