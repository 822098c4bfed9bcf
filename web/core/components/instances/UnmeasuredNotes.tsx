import { UNSHARED_NOTE, isUnshared } from '~domain/resources/sizes.ts';
import type { UnsizedPool } from '~wire/instance-usage.ts';
import { FIGURE_NAMES, USAGE_FIGURES } from '~wire/usage-series.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import type { InstanceRow } from './instance-rows.ts';
import { isHiddenByZfs, readingOf } from './row-figures.ts';
import { UnsizedPoolsNote } from './UnsizedPoolsNote.tsx';

type UnmeasuredNotesProps = {
  rows: readonly InstanceRow[];
  /** The columns that have values. Their cells explain themselves. */
  columns: readonly InstanceColumn[];
  unsizedPools: readonly UnsizedPool[] | undefined;
};

const NOTE = 'border-t border-line px-5 py-1.5 text-sm text-soft';

/** Lists the figures that the storage does not measure. Rendered below the table, so that no row moves when it appears. */
export function UnmeasuredNotes({ rows, columns, unsizedPools }: UnmeasuredNotesProps) {
  const hidden = FIGURE_NAMES.filter(
    (figure) => !columns.includes(figure) && rows.some((row) => isHiddenByZfs(row, figure)),
  );
  return (
    <>
      {hidden.map((figure) => (
        <p key={figure} className={NOTE}>
          {USAGE_FIGURES[figure].label} of containers is not measured on ZFS.
        </p>
      ))}
      {columns.includes('size') && rows.some((row) => isUnshared(readingOf(row, 'size') ?? {})) && (
        <p className={NOTE}>{UNSHARED_NOTE}</p>
      )}
      <UnsizedPoolsNote pools={unsizedPools} className={NOTE} />
    </>
  );
}
