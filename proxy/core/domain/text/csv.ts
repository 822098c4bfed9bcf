/** Writes CSV as specified in RFC 4180. */

export type CsvCell = string | number | null;
export type Csv = { header: readonly string[]; rows: Iterable<readonly CsvCell[]> };

/**
 * Spreadsheets treat a cell that starts with one of these characters as a formula, so such cells get an
 * apostrophe prefix. A leading apostrophe is escaped too, to keep the escaping reversible.
 */
const FORMULA_PREFIX = /^[=+\-@\t\r']/;

function cellOf(cell: CsvCell): string {
  if (cell === null) return '';
  if (typeof cell === 'number') return String(cell);
  const text = FORMULA_PREFIX.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export function csvOf({ header, rows }: Csv): string {
  const lines = [header, ...rows].map((cells) => `${cells.map(cellOf).join(',')}\r\n`);
  return lines.join('');
}

export const timeCell = (atMs: number | null): CsvCell =>
  atMs === null ? null : new Date(atMs).toISOString();
