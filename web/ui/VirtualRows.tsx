import { type RefObject, useCallback, useEffect, useMemo, useState } from 'react';
import { type RowRange, extendFullRows } from '../lib/full-rows.ts';
import { TableRow, type TableRowProps } from './TableRow.tsx';
import { useVirtualRows } from './useVirtualRows.ts';

type VirtualRowsProps<Row> = Pick<TableRowProps<Row>, 'rowConfig'> & {
  rows: readonly Row[];
  keyOf(row: Row): string;
  estimateHeightPx(row: Row, stacked: boolean): number;
  scroller: RefObject<HTMLElement | null>;
  scrollsPage: boolean;
};

/** Must match the breakpoint in styles.css. */
const STACKED = '(width < 56rem)';

/**
 * Limits the rows that are fully rendered per animation frame. A row takes 4 ms on a slow machine, so without
 * a limit each late frame would have more rows to render and delay the next one further.
 */
const FULL_ROWS_PER_FRAME = 4;
/** More than one screen of rows, so that the initial view is fully rendered immediately. */
const INITIAL_RANGE: RowRange = { first: 0, end: 100 };

/**
 * The virtualized body of a long table. During fast scrolling, rows show their header cell first and the
 * other cells in later frames.
 */
export function VirtualRows<Row>(props: VirtualRowsProps<Row>) {
  const { rows, keyOf, rowConfig, estimateHeightPx, scroller, scrollsPage } = props;
  // Both callbacks must be stable during scrolling, or the offsets of all rows would be recomputed.
  const keyAt = useCallback(
    (index: number) => (rows[index] === undefined ? '' : keyOf(rows[index])),
    [rows, keyOf],
  );
  const estimateAt = useMemo(() => {
    const stacked = matchMedia(STACKED).matches;
    return (index: number) => (rows[index] === undefined ? 0 : estimateHeightPx(rows[index], stacked));
  }, [rows, estimateHeightPx]);
  const virtual = useVirtualRows({
    count: rows.length,
    scroller,
    scrollsPage,
    keyOf: keyAt,
    estimateHeightPx: estimateAt,
  });
  const full = useFullRows(virtual.rows[0]?.index ?? 0, virtual.rows.length, virtual.firstVisible);
  const headerOnly = useMemo(() => {
    const columns = rowConfig.columns.slice(0, rowConfig.columns.findIndex(({ isHead }) => isHead) + 1);
    return { ...rowConfig, columns, extraCells: () => null };
  }, [rowConfig]);
  return (
    <tbody role="rowgroup" className="relative block" style={{ height: virtual.heightPx }}>
      {virtual.rows.map(({ index, topPx }) => {
        const row = rows[index];
        return row === undefined ? null : (
          <TableRow
            key={keyOf(row)}
            row={row}
            index={index}
            topPx={topPx}
            {...(full.first <= index && index < full.end
              ? { rowConfig, measure: virtual.measure }
              : { rowConfig: headerOnly })}
          />
        );
      })}
    </tbody>
  );
}

/**
 * Returns the range of fully rendered rows. It grows with each animation frame until it covers all mounted
 * rows.
 */
function useFullRows(first: number, count: number, firstVisible: number): RowRange {
  const [full, setFull] = useState(INITIAL_RANGE);
  const end = first + count;
  useEffect(() => {
    const isInitial = full === INITIAL_RANGE && first === 0 && end <= full.end;
    if (count === 0 || isInitial || (full.first === first && full.end === end)) return undefined;
    const frame = requestAnimationFrame(() =>
      setFull(extendFullRows(full, { first, end }, firstVisible, FULL_ROWS_PER_FRAME)),
    );
    return () => cancelAnimationFrame(frame);
  }, [full, first, count, end, firstVisible]);
  return full;
}
