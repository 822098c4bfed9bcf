/** Text as it reads inside a sentence. `startsWithName` protects the case of a name from a cluster or a user. */
export type Clause = { text: string; startsWithName: boolean };

export const words = (text: string): Clause => ({ text, startsWithName: false });
export const named = (text: string): Clause => ({ text, startsWithName: true });

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns the clause as the beginning of a sentence or a heading. */
export const leading = ({ text, startsWithName }: Clause): string =>
  startsWithName ? text : capitalize(text);

/** The group matches a joiner that is part of an emoji. */
const INVISIBLE = /(\u200d)(?=\p{Extended_Pictographic})|[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** Text from a cluster or a user may contain line breaks and invisible characters. */
export const paragraph = (...sentences: string[]): string =>
  sentences
    .filter((sentence) => sentence !== '')
    .join(' ')
    .replaceAll(INVISIBLE, (found, joiner: string | undefined) => (joiner === undefined ? ' ' : found));
