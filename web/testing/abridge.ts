/** Keeps a page transcript short, by writing out a passage only the first time. */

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

/** Returns the new lines, and then one that lists the repeated passages in order, each with its number of lines. */
function abridgeLines(lines: readonly string[], earlier: readonly Section[]): string[] {
  const [fresh, repeats] = [new Array<string>(), new Array<string>()];
  for (let index = 0; index < lines.length;) {
    const line = lines[index] ?? '';
    const length = longestRepeat(lines.slice(index), earlier);
    if (length === 0) fresh.push(line);
    else repeats.push(`${line.slice(0, CUE_LENGTH).trimEnd()}… (${length})`);
    index += Math.max(length, 1);
  }
  return repeats.length === 0 ? fresh : [...fresh, `As above: ${repeats.join(', ')}`];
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
