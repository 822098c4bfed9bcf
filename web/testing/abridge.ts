/** Keeps a page transcript short, by writing out a passage only the first time. */

// oxlint-disable-next-line no-restricted-imports -- only tests load this file
import { createHash } from 'node:crypto';

/** A section that `isKnown` is written down in another transcript. */
export type Section = { title: string; lines: readonly string[]; isKnown?: boolean };

const CUE_LENGTH = 24;

/** Returns the length of the longest earlier passage with which `lines` begins. */
function longestRepeat(lines: readonly string[], earlier: readonly Section[]): number {
  let longest = 0;
  for (const { lines: known } of earlier)
    for (const start of known.keys()) {
      let length = 0;
      while (length < lines.length && known[start + length] === lines[length]) length++;
      longest = Math.max(longest, length);
    }
  return longest;
}

/** Returns the shortest beginning of a line that no other known line has. */
function cueOf(line: string, known: readonly string[]): string {
  const isAmbiguous = (cue: string): boolean => known.some((each) => each !== line && each.startsWith(cue));
  let length = CUE_LENGTH;
  while (length < line.length && isAmbiguous(line.slice(0, length))) length++;
  return length < line.length ? `${line.slice(0, length)}…` : line;
}

/** The checksum tells apart passages that begin with the same line. */
function describePassage(passage: readonly string[], known: readonly string[]): string {
  const cue = cueOf(passage[0] ?? '', known);
  if (passage.length === 1) return `${cue} (1)`;
  return `${cue} (${passage.length} #${createHash('sha256').update(passage.join('\n')).digest('hex').slice(0, 4)})`;
}

/** Returns the new lines, and then one that lists the repeated passages in order, with the new lines between them. */
function abridgeLines(lines: readonly string[], earlier: readonly Section[]): string[] {
  const known = earlier.flatMap((each) => each.lines);
  const [fresh, parts] = [new Array<string>(), new Array<string>()];
  let placed = 0;
  for (let index = 0; index < lines.length;) {
    const length = longestRepeat(lines.slice(index), earlier);
    if (length === 0) fresh.push(lines[index] ?? '');
    else {
      if (fresh.length > placed) parts.push(`+${fresh.length - placed}`);
      placed = fresh.length;
      parts.push(describePassage(lines.slice(index, index + length), known));
    }
    index += Math.max(length, 1);
  }
  return parts.length === 0 ? fresh : [...fresh, `As above: ${parts.join(', ')}`];
}

export function abridge(sections: readonly Section[]): string {
  const texts = sections.flatMap(({ title, lines, isKnown }, index) => {
    const earlier = sections.slice(0, index);
    const twin = earlier.find((each) => each.lines.join('\n') === lines.join('\n'));
    if (isKnown) return `\n## ${title}`;
    if (twin) return `## ${title} = ${twin.title}`;
    return [`${sections[index - 1]?.isKnown ? '' : '\n'}## ${title}`, ...abridgeLines(lines, earlier)].join(
      '\n',
    );
  });
  return `${texts.join('\n').trim()}\n`;
}
