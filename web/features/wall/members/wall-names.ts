/** Applies the shortening of names to the wall, whose sizes are relative to the font. */

import { shortenNames, textWidthRem } from '#web/lib/text/short-names.ts';

/** The font size that `textWidthRem` assumes. */
const BASE_FONT_REM = 0.875;
/** A name that just fits must not be shortened because of rounding. */
const TOLERANCE_EM = 0.01;

export const longestNameEm = (names: readonly string[]): number =>
  Math.max(...names.map(textWidthRem)) / BASE_FONT_REM;

/** Returns a function that shortens each of `names` where it is like the others. */
export function nameShortener(names: readonly string[], maxEm: number): (name: string) => string {
  const shortened = shortenNames(names, (maxEm + TOLERANCE_EM) * BASE_FONT_REM);
  return (name) =>
    shortened
      .get(name)
      ?.map(({ text, isHidden }) => (isHidden ? '…' : text))
      .join('') ?? name;
}

/** Splits a name in the middle, or before a dot or hyphen near it. */
export function nameLines(name: string): string[] {
  const characters = Array.from(name);
  const middle = Math.ceil(characters.length / 2);
  const at =
    [0, -1, 1, -2, 2].map((offset) => middle + offset).find((each) => /[.-]/.test(characters[each] ?? '')) ??
    middle;
  return [characters.slice(0, at).join(''), characters.slice(at).join('')];
}
