/** Gives the names in a table their width before the other columns grow. */

import { shortenNames, textWidthRem } from '../lib/text/short-names.ts';
import type { RowColumn } from './TableRow.tsx';

/** Must match member-table.css. */
const PADDING_REM = 2.5;
const GAP_REM = 1;

/** Names keep these shares of the table, even if later columns then scroll out of view. */
const HEAD_SHARE = 1 / 4;
const OTHER_SHARE = 1 / 8;
/** Half a line on a phone. */
const MIN_NAME_REM = 9.25;

/** The first length in a track is its minimum. */
const MINIMUM = /[\d.]+(?:rem)?/;
const minRemOf = (track: string): number => parseFloat(MINIMUM.exec(track)?.[0] ?? '0');
const withMinimum = (track: string, rem: number): string => track.replace(MINIMUM, `${rem.toFixed(2)}rem`);

export const minWidthRem = (columns: readonly { track: string }[]): number =>
  columns.reduce((sum, { track }) => sum + minRemOf(track) + GAP_REM, PADDING_REM - GAP_REM);

/** Name columns share the width that the minimums of all columns leave, from left to right. */
export function fitNameColumns<Row>(
  columns: readonly RowColumn<Row>[],
  rows: readonly Row[],
  tableRem: number,
): RowColumn<Row>[] {
  const sized = columns.map((column) => {
    const { nameOf, besideNameRem = 0, nameSpareRem = 0, isHead, track } = column;
    const names = nameOf === undefined ? [] : [...new Set(rows.map(nameOf))];
    const wantedRem = names.reduce((widest, name) => Math.max(widest, textWidthRem(name)), 0);
    const nameRem = Math.min(
      wantedRem,
      Math.max(MIN_NAME_REM, tableRem * (isHead ? HEAD_SHARE : OTHER_SHARE)),
    );
    const minRem = Math.max(minRemOf(track), nameRem + besideNameRem);
    const yieldRem = Math.max(0, Math.min(nameSpareRem, nameRem - MIN_NAME_REM, minRem - minRemOf(track)));
    return { column, names, wantedRem, nameRem, minRem, yieldRem };
  });
  let freeRem = sized.reduce((rest, { minRem }) => rest - minRem - GAP_REM, tableRem - PADDING_REM + GAP_REM);
  const lackingRem = columns.reduce((rest, { spareRem = 0 }) => rest - spareRem, -freeRem);
  const allYieldRem = sized.reduce((sum, { yieldRem }) => sum + yieldRem, 0);
  if (lackingRem > 0 && lackingRem <= allYieldRem) {
    for (const each of sized) {
      const cutRem = (lackingRem * each.yieldRem) / allYieldRem;
      each.nameRem -= cutRem;
      each.minRem -= cutRem;
    }
    freeRem += lackingRem;
  }
  return sized.map(({ column, names, wantedRem, nameRem, minRem }) => {
    if (column.spareRem !== undefined && freeRem < 0) {
      const cutRem = Math.min(column.spareRem, -freeRem);
      freeRem += cutRem;
      return { ...column, track: withMinimum(column.track, minRem - cutRem) };
    }
    if (names.length === 0) return column;
    const addedRem = Math.max(0, Math.min(wantedRem - nameRem, freeRem));
    freeRem -= addedRem;
    return {
      ...column,
      track: withMinimum(column.track, minRem + addedRem),
      shortNames: shortenNames(names, addedRem === wantedRem - nameRem ? wantedRem : nameRem + addedRem),
    };
  });
}
