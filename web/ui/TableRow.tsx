import { type ReactNode, memo } from 'react';
import type { ShortNames } from '../lib/text/short-names.ts';
import { ShortNamesContext } from './UntrustedText.tsx';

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
  /** The name that the cell shows. The column then gets its width first, and shortens names that do not fit. */
  nameOf?(row: Row): string;
  /** The width of what the cell shows beside the name. */
  besideNameRem?: number;
  /** How much of its minimum width the column gives up before the table scrolls sideways. */
  spareRem?: number;
  /** How much narrower its names may become, if the table then no longer scrolls sideways. */
  nameSpareRem?: number;
  cell(row: Row, nowMs: number): ReactNode;
};

/** `isHead` marks the row header column. */
export type RowColumn<Row> = TableColumn<Row> & { name: string; isHead: boolean; shortNames?: ShortNames };

/** The configuration shared by all rows of a table. */
export type RowConfig<Row> = {
  columns: readonly RowColumn<Row>[];
  nowMs: number;
  rowClassName(row: Row): string;
  /** Additional cells on top of the regular ones. */
  extraCells(row: Row): ReactNode;
};

export type TableRowProps<Row> = {
  row: Row;
  rowConfig: RowConfig<Row>;
  /** The zero-based index in the whole table, including rows that are not rendered. Omit it if all rows are. */
  index?: number;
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
      aria-rowindex={index === undefined ? undefined : index + 2}
      style={topPx === undefined ? undefined : { transform: `translateY(${topPx}px)` }}
      className={`member-row hover:bg-hover ${rowClassName(row)}`}
    >
      {columns.map(({ name, isHead, narrow = 'max-md:hidden', shortNames, cell }) => {
        const content = <ShortNamesContext value={shortNames}>{cell(row, nowMs)}</ShortNamesContext>;
        return isHead ? (
          <th key={name} role="rowheader" scope="row" className={`one-line text-left font-medium ${narrow}`}>
            {content}
          </th>
        ) : (
          <td key={name} role="cell" className={`one-line ${narrow}`}>
            {content}
          </td>
        );
      })}
      {extraCells(row)}
    </tr>
  );
});
