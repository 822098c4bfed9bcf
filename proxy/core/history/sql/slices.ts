/** Maximum rows or values per statement, because databases limit the number of parameters. */
const MAX_ROWS = 500;

export function slices<T>(items: readonly T[], size = MAX_ROWS): T[][] {
  const all: T[][] = [];
  for (let from = 0; from < items.length; from += size) all.push(items.slice(from, from + size));
  return all;
}
