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

type Sized<Row> = {
  column: RowColumn<Row>;
  names: string[];
  wantedRem: number;
  nameRem: number;
  minRem: number;
};

/** Takes the lacking width from the columns, each in its turn. Returns null if they cannot give that much. */
function squeeze<Row>(sized: readonly Sized<Row>[], lackingRem: number): Sized<Row>[] | null {
  const squeezed = sized.map((each) => ({ ...each }));
  const steps = squeezed.flatMap((each) => (each.column.squeezes ?? []).map((step) => ({ each, step })));
  let restRem = lackingRem;
  for (const { each, step } of steps.toSorted((a, b) => a.step.turn - b.step.turn)) {
    const { nameOf, besideNameRem = 0, spareRem = 0, track } = each.column;
    const floorRem =
      nameOf === undefined ? step.toRem + spareRem : Math.max(step.toRem + besideNameRem, minRemOf(track));
    const cutRem = Math.max(0, Math.min(restRem, each.minRem - floorRem));
    each.nameRem -= cutRem;
    each.minRem -= cutRem;
    restRem -= cutRem;
  }
  return restRem > 0 ? null : squeezed;
}

/** Name columns share the width that the minimums of all columns leave, from left to right. */
export function fitNameColumns<Row>(
  columns: readonly RowColumn<Row>[],
  rows: readonly Row[],
  tableRem: number,
): RowColumn<Row>[] {
  const sized = columns.map((column) => {
    const { nameOf, besideNameRem = 0, isHead, track } = column;
    const names = nameOf === undefined ? [] : [...new Set(rows.map(nameOf))];
    const wantedRem = names.reduce((widest, name) => Math.max(widest, textWidthRem(name)), 0);
    const nameRem = Math.min(
      wantedRem,
      Math.max(MIN_NAME_REM, tableRem * (isHead ? HEAD_SHARE : OTHER_SHARE)),
    );
    const minRem = Math.max(minRemOf(track), nameRem + besideNameRem);
    return { column, names, wantedRem, nameRem, minRem };
  });
  let freeRem = sized.reduce((rest, { minRem }) => rest - minRem - GAP_REM, tableRem - PADDING_REM + GAP_REM);
  const lackingRem = columns.reduce((rest, { spareRem = 0 }) => rest - spareRem, -freeRem);
  const squeezed = lackingRem > 0 ? squeeze(sized, lackingRem) : null;
  if (squeezed !== null) freeRem += lackingRem;
  return (squeezed ?? sized).map(({ column, names, wantedRem, nameRem, minRem }) => {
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
