/** Encodes a list of arbitrary strings in one query parameter. */

const escapeItem = (item: string): string => item.replaceAll('%', '%25').replaceAll(',', '%2C');
const unescapeItem = (item: string): string => item.replaceAll('%2C', ',').replaceAll('%25', '%');

/** Joins the items with commas, escaping any commas within them. */
export const formatList = (items: readonly string[]): string => items.map(escapeItem).join(',');

/** Drops empty and duplicate items. */
export const parseList = (text: string): string[] => [
  ...new Set(
    text
      .split(',')
      .filter((item) => item !== '')
      .map(unescapeItem),
  ),
];
