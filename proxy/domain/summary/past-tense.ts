/** Converts the text of a problem, which always has the form `SUBJECT is STATE`. */
export const inPastTense = (text: string): string => text.replace(' is ', ' was ');
