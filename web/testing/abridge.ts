/** Keeps a page transcript short, by writing a view as its differences from an earlier one. */

import { diffArrays } from 'diff';

export type Section = { title: string; lines: readonly string[] };

const CUE_LENGTH = 48;

/** Names a line by its shortest beginning that no other line has, and by its occurrence if it is repeated. */
function cueOf(lines: readonly string[], index: number): string {
  const line = lines[index] ?? '';
  const isAmbiguous = (cue: string): boolean => lines.some((each) => each !== line && each.startsWith(cue));
  let length = CUE_LENGTH;
  while (length < line.length && isAmbiguous(line.slice(0, length))) length++;
  const cue = length < line.length ? `${line.slice(0, length)}…` : line;
  const occurrence = lines.slice(0, index + 1).filter((each) => each === line).length;
  return occurrence > 1 ? `"${cue}", occurrence ${occurrence}` : `"${cue}"`;
}

function differences(earlier: Section, lines: readonly string[]): string[] {
  const written = [`Like "${earlier.title}", except:`];
  const changes = diffArrays([...earlier.lines], [...lines]);
  let position = 0;
  for (const { added, removed, value } of changes) {
    if (!added) position += value.length;
    if (added || removed) written.push(...value.map((line) => `${added ? '+' : '-'} ${line}`));
    else if (value !== changes.at(-1)?.value) written.push(`After ${cueOf(earlier.lines, position - 1)}:`);
  }
  return written;
}

/** A reference must name one view, and the same steps can occur on several pages. */
const withDistinctTitles = (sections: readonly Section[]): Section[] =>
  sections.map((section, index) => {
    const count = sections.slice(0, index + 1).filter(({ title }) => title === section.title).length;
    return count === 1 ? section : { ...section, title: `${section.title} (${count})` };
  });

export function abridge(views: readonly Section[]): string {
  const sections = withDistinctTitles(views);
  const texts = sections.map(({ title, lines }, index) => {
    const earlier = sections.slice(0, index);
    const twin = earlier.find((each) => each.lines.join('\n') === lines.join('\n'));
    if (twin) return `## ${title}\nThe same as "${twin.title}".`;
    // A view that differs more than this is easier to read in full.
    const [shortest = lines] = earlier
      .map((each) => differences(each, lines))
      .filter(({ length }) => length <= lines.length / 2)
      .toSorted((a, b) => a.length - b.length);
    return [`## ${title}`, ...shortest].join('\n');
  });
  return `${texts.join('\n\n')}\n`;
}
