import { useMemo, useState } from 'react';
import { addressesOf } from '~domain/instances/instance.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import type { InstanceRow } from './instance-rows.ts';
import { hasFigure, isFigure } from './row-figures.ts';

/** Most clusters have one architecture, and history has only static addresses. */
function isFilled(column: InstanceColumn, all: readonly InstanceRow[]): boolean {
  if (isFigure(column)) return hasFigure(all, column);
  if (column === 'address') return all.some((instance) => addressesOf(instance).length > 0);
  if (column === 'cpu' || column === 'memory') return all.some(({ usage }) => usage !== undefined);
  if (column === 'architecture') return new Set(all.map(({ architecture }) => architecture)).size > 1;
  if (column === 'description')
    return all.some(({ description, ephemeral, stateful }) => description !== '' || ephemeral || stateful);
  return true;
}

/** Omits uninformative columns. A column stays when an outage takes its values away, so that the others do not move. */
export function useFilledColumns(
  columns: readonly InstanceColumn[],
  all: readonly InstanceRow[],
): readonly InstanceColumn[] {
  const [before, setBefore] = useState<readonly InstanceColumn[]>([]);
  const filled = useMemo(
    () => columns.filter((column) => before.includes(column) || isFilled(column, all)),
    [columns, before, all],
  );
  if (filled.length > before.length) setBefore(filled);
  return filled;
}
