import { type ReactNode, memo } from 'react';

export type TableColumn<Row> = {
  label: string;
  /** The column's size in `grid-template-columns`. */
  track: string;
  /**
   * Classes that position the cell in the stacked layout for narrow screens. Without them, the cell is hidden
   * there.
   */
  narrow?: string;
  /** False if the header of a sortable table must not sort by this column. */
  sortable?: boolean;
  cell(row: Row, nowMs: number): ReactNode;
};

/** The configuration shared by all rows of a table. */
export type RowConfig<Row> = {
  /** `isHead` marks the row header column. */
  columns: readonly (TableColumn<Row> & { name: string; isHead: boolean })[];
  nowMs: number;
  rowClassName(row: Row): string;
  /** Additional cells below or on top of the regular ones. `columns` is the number of regular cells. */
  extraCells(row: Row, columns: number): ReactNode;
};

export type TableRowProps<Row> = {
  row: Row;
  rowConfig: RowConfig<Row>;
  /** The zero-based index in the whole table, including rows that are not rendered. */
  index: number;
  /** The row's offset in a virtualized table. Omit it for normal flow. */
  topPx?: number;
  measure?: (row: HTMLElement | null) => void;
};

/** Memoized, so that scrolling does not re-render it. */
export const TableRow = memo(function TableRow<Row>({
  row,
  rowConfig: { columns, nowMs, rowClassName, extraCells },
  index,
  topPx,
  measure,
}: TableRowProps<Row>) {
  return (
    <tr
      ref={measure}
      role="row"
      data-index={index}
      // ARIA row indexes start at 1, and the header is row 1.
      aria-rowindex={index + 2}
      style={topPx === undefined ? undefined : { transform: `translateY(${topPx}px)` }}
      className={`member-row hover:bg-hover ${rowClassName(row)}`}
    >
      {columns.map(({ name, isHead, narrow = 'max-md:hidden', cell }) =>
        isHead ? (
          <th key={name} role="rowheader" scope="row" className={`one-line text-left font-medium ${narrow}`}>
            {cell(row, nowMs)}
          </th>
        ) : (
          <td key={name} role="cell" className={`one-line ${narrow}`}>
            {cell(row, nowMs)}
          </td>
        ),
      )}
      {extraCells(row, columns.length)}
    </tr>
  );
});
