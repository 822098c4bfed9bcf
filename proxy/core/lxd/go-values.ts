/**
 * Patterns for the structs, maps, pointers and format errors that Go prints when a server formats a whole
 * value into a message.
 */
const GO_VALUES = [
  // Matches `api.Instance{...}`, `[]string{...}`, `{...}` and `map[...]`. They share one pattern so that an
  // outer value is removed together with its type name. Braces followed by a quote are JSON and are left in
  // place.
  /\s*&?(?:(?:(?:\[\]|map\[\w+\])[\w.*]+|[a-z]\w*\.[A-Z]\w*)\{[^{}]*\}|\{(?!\s*")[^{}]*\}|map\[[^[\]"]*\])/g,
  /\s*%!\w?\([^()]*\)/g,
  /\s*\(?\b0x[0-9a-f]{8,}\b\)?/g,
  /\s*<nil>/g,
];

/** The patterns are slow on long input, which a server could send. Longer text is never displayed. */
const MAX_CHARS = 2000;

/** Removes Go debug values from a server's error message. */
export function withoutGoValues(text: string): string {
  let plain = text.slice(0, MAX_CHARS);
  let before: string;
  // Repeat, because values can be nested.
  do {
    before = plain;
    for (const value of GO_VALUES) plain = plain.replaceAll(value, '');
  } while (plain !== before);
  plain = plain.replace(/[\s:,]+$/, '');
  return plain === '' ? text : plain;
}
