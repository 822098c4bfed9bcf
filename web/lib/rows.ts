import { compareNatural } from './text/natural.ts';

/** A null `column` selects the table's default order, such as worst first. */
export type Sort<Column extends string | null> = {
  column: Column;
  descending: boolean;
  /** Puts the rows in trouble first. The column then orders the rows of equal severity. */
  worstFirst?: true;
};

/** Null means unknown. */
export type SortKey = string | number | null;

/** A stable sort. Rows with an unknown key come last in both directions. */
export function sortRows<Row>(
  rows: readonly Row[],
  keyOf: (row: Row) => SortKey,
  descending: boolean,
): Row[] {
  const sign = descending ? -1 : 1;
  return rows
    .map((row) => ({ row, key: keyOf(row) }))
    .toSorted(({ key: a }, { key: b }) => {
      if (a === null || b === null) return Number(a === null) - Number(b === null);
      const numbers = typeof a === 'number' && typeof b === 'number';
      return sign * (numbers ? a - b : compareNatural(String(a), String(b)));
    })
    .map(({ row }) => row);
}

/** A row must contain every word of `text` and have one of `statuses`. An empty list matches all statuses. */
export type Filter = { text: string; statuses: readonly string[] };

export const filterRows = <Row>(
  rows: readonly Row[],
  { text, statuses }: Filter,
  statusesOf: (row: Row) => readonly string[],
  searchableFields: (row: Row) => readonly string[],
): Row[] =>
  rows.filter(
    (row) =>
      (statuses.length === 0 || statusesOf(row).some((status) => statuses.includes(status))) &&
      (text.trim() === '' || hasWords(searchableFields(row).join('\n'), text)),
  );

/** Whether `text` contains all of the whitespace-separated `words`, ignoring case. */
export function hasWords(text: string, words: string): boolean {
  const low = text.toLowerCase();
  return words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => low.includes(word));
}
