/** A part of a sentence: plain text or a name. */
export type SentencePart = { text: string; name: boolean };

const INSIDE_NAME = /[\p{L}\p{N}_-]/u;

/**
 * Splits a sentence at whole-word occurrences of `names`, so that each name can be linked and bidi-isolated.
 * The parts concatenate to the original sentence.
 */
export function splitAtNames(sentence: string, names: readonly string[]): SentencePart[] {
  const longestFirst = names
    .filter((name) => name !== '' && sentence.includes(name))
    .toSorted((a, b) => b.length - a.length);
  const pieces: SentencePart[] = [];
  let plain = '';
  for (let at = 0; at < sentence.length;) {
    const name = longestFirst.find((candidate) => isWholeWordAt(sentence, candidate, at));
    if (name === undefined) {
      plain += sentence.charAt(at);
      at += 1;
      continue;
    }
    if (plain !== '') pieces.push({ text: plain, name: false });
    plain = '';
    pieces.push({ text: name, name: true });
    at += name.length;
  }
  if (plain !== '') pieces.push({ text: plain, name: false });
  return pieces;
}

function isWholeWordAt(sentence: string, name: string, at: number): boolean {
  if (!sentence.startsWith(name, at)) return false;
  return !INSIDE_NAME.test(sentence.charAt(at - 1)) && !INSIDE_NAME.test(sentence.charAt(at + name.length));
}
