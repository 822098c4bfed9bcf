/** A word, a number or a separator. */
const TOKEN = /\p{L}+|\p{N}+|./gsu;
const OUTER_SEPARATORS = /^[-_. ]+|[-_. ]+$/g;

/** Counts the leading tokens that all lists share, and leaves each list at least one. */
function sharedLength(lists: readonly (readonly string[])[]): number {
  const [first = []] = lists;
  return first.findIndex((token, index) =>
    lists.some((each) => each[index] !== token || index === each.length - 1),
  );
}

/** Removes the beginning and the end that all names share: `r1-compute-01` and `r1-compute-02` become `01` and `02`. */
export function distinctParts(names: readonly string[]): string[] {
  if (names.length < 2) return [...names];
  const withoutShared = (lists: string[][]): string[][] => {
    const length = sharedLength(lists);
    return lists.map((tokens) => tokens.slice(length).toReversed());
  };
  // The second pass sees the tokens in reverse, and restores their order.
  const parts = withoutShared(withoutShared(names.map((name) => name.match(TOKEN) ?? ['']))).map((tokens) =>
    tokens.join('').replaceAll(OUTER_SEPARATORS, ''),
  );
  return parts.includes('') || new Set(parts).size < names.length ? [...names] : parts;
}
