/** Writes CSV as specified in RFC 4180. */

export type Cell = string | number | null;
export type Csv = { header: readonly string[]; rows: Iterable<readonly Cell[]> };

/**
 * Spreadsheets treat a cell that starts with one of these characters as a formula, so such cells get an
 * apostrophe prefix. A leading apostrophe is escaped too, to keep the escaping reversible.
 */
const BEGINS_FORMULA = /^[=+\-@\t\r']/;

function cellOf(cell: Cell): string {
  if (cell === null) return '';
  if (typeof cell === 'number') return String(cell);
  const text = BEGINS_FORMULA.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export function csvOf({ header, rows }: Csv): string {
  const lines = [header, ...rows].map((cells) => `${cells.map(cellOf).join(',')}\r\n`);
  return lines.join('');
}

export const timeCell = (atMs: number | null): Cell => (atMs === null ? null : new Date(atMs).toISOString());
