import { type RefObject, useCallback, useEffect, useMemo, useState } from 'react';
import { type RowRange, withMoreWhole } from '../lib/rows-in-sight.ts';
import { TableRow, type TableRowProps } from './TableRow.tsx';
import { useRowsInSight } from './useRowsInSight.ts';

type RowsInSightProps<Row> = Pick<TableRowProps<Row>, 'look'> & {
  rows: readonly Row[];
  keyOf(row: Row): string;
  guessPx(row: Row, stacked: boolean): number;
  scroller: RefObject<HTMLElement | null>;
};

/** Must match the breakpoint in styles.css. */
const STACKED = '(width < 56rem)';

/**
 * A row takes 4 ms to render on a slow machine. Without a limit, a late frame would have more rows to render
 * and delay the next one further.
 */
const WHOLE_PER_FRAME = 4;
/** More than one screen of rows, so that the initial view is fully rendered immediately. */
const AT_FIRST: RowRange = { first: 0, end: 100 };

/**
 * The virtualized body of a long table. During fast scrolling, rows show their header cell first and the
 * other cells in later frames.
 */
export function RowsInSight<Row>({ rows, keyOf, look, guessPx, scroller }: RowsInSightProps<Row>) {
  // Both callbacks must be stable during scrolling, or the offsets of all rows would be recomputed.
  const keyAt = useCallback(
    (index: number) => (rows[index] === undefined ? '' : keyOf(rows[index])),
    [rows, keyOf],
  );
  const guessAt = useMemo(() => {
    const stacked = matchMedia(STACKED).matches;
    return (index: number) => (rows[index] === undefined ? 0 : guessPx(rows[index], stacked));
  }, [rows, guessPx]);
  const inSight = useRowsInSight({ count: rows.length, scroller, keyOf: keyAt, guessPx: guessAt });
  const whole = useWholeRows(inSight.rows[0]?.index ?? 0, inSight.rows.length, inSight.firstInSight);
  const named = useMemo(() => {
    const columns = look.columns.slice(0, look.columns.findIndex(({ isHead }) => isHead) + 1);
    return { ...look, columns, besides: () => null };
  }, [look]);
  return (
    <tbody role="rowgroup" className="relative block" style={{ height: inSight.heightPx }}>
      {inSight.rows.map(({ index, topPx }) => {
        const row = rows[index];
        return row === undefined ? null : (
          <TableRow
            key={keyOf(row)}
            row={row}
            index={index}
            topPx={topPx}
            {...(whole.first <= index && index < whole.end
              ? { look, measure: inSight.measure }
              : { look: named })}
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
function useWholeRows(first: number, count: number, firstInSight: number): RowRange {
  const [whole, setWhole] = useState(AT_FIRST);
  const end = first + count;
  useEffect(() => {
    const isAsAtFirst = whole === AT_FIRST && first === 0 && end <= whole.end;
    if (count === 0 || isAsAtFirst || (whole.first === first && whole.end === end)) return undefined;
    const frame = requestAnimationFrame(() =>
      setWhole(withMoreWhole(whole, { first, end }, firstInSight, WHOLE_PER_FRAME)),
    );
    return () => cancelAnimationFrame(frame);
  }, [whole, first, count, end, firstInSight]);
  return whole;
}
