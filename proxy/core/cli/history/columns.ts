/**
 * Aligns rows into columns. The first column is left-aligned, and the others are right-aligned unless
 * `others` is `words`.
 */
export function toColumns(
  rows: readonly (readonly string[])[],
  others: 'figures' | 'words' = 'figures',
): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const isLeft = (column: number): boolean => column === 0 || others === 'words';
  return rows.map((row) =>
    row
      .map((cell, column) => cell[isLeft(column) ? 'padEnd' : 'padStart'](widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

export const formatCount = (count: number): string => count.toLocaleString('en-US');
