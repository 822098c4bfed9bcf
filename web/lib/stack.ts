type Column = readonly (number | null)[];

/** Adds up columns. The sum is null only where all of them are. */
export const sumColumns = (columns: readonly Column[]): (number | null)[] =>
  (columns[0] ?? []).map((_, index) =>
    columns.reduce<number | null>((sum, column) => {
      const value = column[index] ?? null;
      return value === null ? sum : (sum ?? 0) + value;
    }, null),
  );

/** Returns the upper edge of each layer of a stack. All edges break where no layer has a value. */
export function stack(layers: readonly Column[]): (number | null)[][] {
  let edge = sumColumns(layers).map((total): number | null => (total === null ? null : 0));
  return layers.map((layer) => {
    edge = edge.map((below, index) => (below === null ? null : below + (layer[index] ?? 0)));
    return edge;
  });
}
