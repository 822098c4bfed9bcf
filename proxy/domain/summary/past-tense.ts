/** Converts a problem's text or an incident's title, which have the form `SUBJECT is STATE`. */
export const inPastTense = (text: string): string =>
  text.replace(/ (?:is|are) /, (verb) => (verb === ' is ' ? ' was ' : ' were '));
