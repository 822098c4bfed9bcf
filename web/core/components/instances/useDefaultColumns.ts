import { useMemo, useState } from 'react';
import { DEFAULT_INSTANCE_COLUMNS, type InstanceColumn } from '#web/core/url/instances.ts';
import { fitNameColumns, minWidthRem } from '#web/ui/name-columns.ts';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { INSTANCE_COLUMN_DEFS, nameColumn } from './instance-columns.tsx';
import type { InstanceRow } from './instance-rows.ts';

/** A column that may be left out. With `shortensNames`, long names are shortened first. */
export type Expendable = { column: InstanceColumn; shortensNames: boolean };

/** For the full lists. The least important column is first. */
export const EXPENDABLE: readonly Expendable[] = [
  { column: 'architecture', shortensNames: false },
  { column: 'started', shortensNames: false },
  { column: 'address', shortensNames: false },
  { column: 'history', shortensNames: true },
];
/** Tracks are rounded. */
const TOLERANCE_REM = 0.1;

type ListLayout = {
  expendable: readonly Expendable[];
  widthRem: number;
  sorted: InstanceColumn | null;
  hasCheckbox: boolean;
};

/** Returns the default columns that do not fit. Statuses play no part, so that a fault changes no column. */
export function crowdedOut(
  available: readonly InstanceColumn[],
  all: readonly InstanceRow[],
  { expendable, widthRem, sorted, hasCheckbox }: ListLayout,
): InstanceColumn[] {
  const hasUnwatched = all.some(({ watched }) => watched === false);
  const defs = { ...INSTANCE_COLUMN_DEFS, name: nameColumn({ hasUnwatched, hasCheckbox }) };
  const omitted: InstanceColumn[] = [];
  for (const { column, shortensNames } of expendable) {
    const columns = available
      .filter(
        (name) => name === sorted || (DEFAULT_INSTANCE_COLUMNS.includes(name) && !omitted.includes(name)),
      )
      .map((name) => ({
        ...defs[name],
        name,
        isHead: name === 'name',
        ...(!shortensNames && { nameSpareRem: 0 }),
      }));
    if (minWidthRem(fitNameColumns(columns, all, widthRem)) < widthRem + TOLERANCE_REM) break;
    if (column !== sorted) omitted.push(column);
  }
  return omitted;
}

/** The default columns that fit. One that was left out does not return when a long name leaves the list. */
export function useDefaultColumns(
  available: readonly InstanceColumn[],
  all: readonly InstanceRow[],
  currentLayout: ListLayout,
): readonly InstanceColumn[] {
  const [columns, layout] = [useStableValue(available), useStableValue(currentLayout)];
  const current = useMemo(() => crowdedOut(columns, all, layout), [columns, all, layout]);
  const [most, setMost] = useState({ layout, omitted: current });
  if (most.layout !== layout || current.length > most.omitted.length) setMost({ layout, omitted: current });
  return DEFAULT_INSTANCE_COLUMNS.filter((column) => !most.omitted.includes(column));
}
