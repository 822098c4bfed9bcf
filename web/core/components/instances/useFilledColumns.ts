import { useMemo, useState } from 'react';
import { addressesOf } from '~domain/instances/instance.ts';
import type { InstanceUsageResponse } from '~wire/instance-usage.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import type { InstanceRow } from './instance-rows.ts';
import { hasFigure, isFigure, isSize } from './row-figures.ts';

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

const isUsage = (column: InstanceColumn): boolean =>
  column === 'cpu' || column === 'memory' || isFigure(column);

/** Whether a column's values are read after the list of instances. */
export const arrivesLater = (column: InstanceColumn): boolean => column === 'address' || isUsage(column);

/** Whether Rollcall has yet to read a column's live values, as after its restart. */
export function isAwaited(
  column: InstanceColumn,
  all: readonly InstanceRow[],
  usage: InstanceUsageResponse | undefined,
): boolean {
  if (!isUsage(column) || !all.some(({ status }) => status === 'Running')) return false;
  if (usage === undefined || usage.value === null) return (usage?.part.status ?? 'pending') === 'pending';
  // Sizes are read one instance at a time, and rates need two readings.
  if (isFigure(column) && isSize(column)) return (usage.unsizedPools ?? []).length === 0;
  return usage.value.every(({ cpuCores }) => cpuCores === null);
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
