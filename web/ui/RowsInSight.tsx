import { type RefObject, useCallback, useEffect, useMemo, useState } from 'react';
import { type RowRange, withMoreWhole } from '../lib/rows-in-sight.ts';
import { TableRow, type TableRowProps } from './TableRow.tsx';
import { useRowsInSight } from './useRowsInSight.ts';

type RowsInSightProps<Row> = Pick<TableRowProps<Row>, 'look'> & {
  rows: readonly Row[];
  keyOf(row: Row): string;
  guessPx(row: Row, stacked: boolean): number;
  /** What they are scrolled in. */
  scroller: RefObject<HTMLElement | null>;
};

/** As the style sheet has it. */
const STACKED = '(width < 56rem)';

/** A row takes a slow machine 4 ms. If a late frame had to draw all that it passed, the next one would be later still. */
const WHOLE_PER_FRAME = 4;
/** More than a screen shows: what stands there before any scrolling is whole at once. */
const AT_FIRST: RowRange = { first: 0, end: 100 };

/** Rows of a long table, of which only those in sight are in the document. In fast scrolling they have their names first, and then the rest. */
export function RowsInSight<Row>({ rows, keyOf, look, guessPx, scroller }: RowsInSightProps<Row>) {
  // Both are the same while the table scrolls: new ones would have every row of the thousand placed again.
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

/** Which of `count` rows from `first` on are drawn whole: some more with each frame, until all are. */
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
