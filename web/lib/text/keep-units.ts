const DURATION = /\d (?:s|min|h|d)\b(?: \d+ (?:s|min|h)\b)?/g;

/** Prevents a line break inside a duration, such as `9 s` or `1 min 9 s`. */
export const keepUnits = (text: string): string =>
  text.replaceAll(DURATION, (duration) => duration.replaceAll(' ', '\u00a0'));
