import { clientOf } from '~domain/text/shell.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { CLI_COLUMNS, COLUMNS, type Column } from '#web/core/url/overview.ts';
import { Button } from '#web/ui/Button.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import { MEMBER_COLUMN_DEFS } from './member-columns.tsx';
import { COLUMN_SOURCES, emptyColumns, pollOf } from './member-empty-columns.ts';

type ColumnsMenuProps = {
  snapshot: ClusterSnapshot;
  columns: readonly Column[];
  /** Null restores the default columns. */
  onChange(columns: readonly Column[] | null): void;
  nowMs: number;
};

/** Selects the visible columns. */
export function ColumnsMenu({ snapshot, columns, onChange, nowMs }: ColumnsMenuProps) {
  const empty = emptyColumns(snapshot);
  const topics = [...new Set(empty.flatMap((column) => COLUMN_SOURCES[column]?.topic ?? []))];
  const toggle = (column: Column, checked: boolean): void =>
    onChange(checked ? [...columns, column] : columns.filter((other) => other !== column));
  return (
    <>
      <Button look="ghost" popoverTarget="columns" className="h-7">
        Columns
      </Button>
      <Popover id="columns" label="Columns" align="end" className="w-96">
        <div className="columns-2 gap-0">
          {COLUMNS.filter((column) => column !== 'name').map((column) => (
            <Checkbox
              key={column}
              checked={columns.includes(column)}
              onChange={(event) => toggle(column, event.target.checked)}
              className="rounded-sm px-2.5 py-1 hover:bg-hover"
            >
              {MEMBER_COLUMN_DEFS[column].label}
              {empty.includes(column) && <span className="text-sm text-faint"> no data</span>}
            </Checkbox>
          ))}
        </div>
        {topics.length > 0 && (
          <div className="mt-1 flex flex-col gap-1.5 border-t border-line px-2.5 pt-2 pb-1 text-sm">
            {topics.map((topic) => (
              <PollStatusNote
                key={topic}
                topic={topic}
                part={pollOf(snapshot, topic)}
                cluster={snapshot.cluster}
                nowMs={nowMs}
              />
            ))}
          </div>
        )}
        <div className="mt-1 flex flex-wrap justify-between gap-x-4 border-t border-line px-2.5 pt-2 pb-1">
          <Button look="link" onClick={() => onChange(null)}>
            Reset columns
          </Button>
          <Button look="link" onClick={() => onChange(CLI_COLUMNS)}>
            Match <code className="font-mono text-sm">{clientOf(snapshot.cluster.product)} cluster list</code>
          </Button>
        </div>
      </Popover>
    </>
  );
}
