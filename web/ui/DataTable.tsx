/** A compact table for a few rows, with horizontal scrolling. Use `LongTable` for lists that can grow. */

import { type ReactNode, useState } from 'react';
import { formatCount } from '../lib/text/units.ts';
import { Button } from './Button.tsx';
import { UntrustedText } from './UntrustedText.tsx';

type DataTableProps<Row> = {
  label: string;
  columns: readonly DataColumn<Row>[];
  rows: readonly Row[];
  keyOf(row: Row, index: number): string;
  /** The number of rows shown before the user clicks "Show all". */
  initialRows?: number;
  className?: string;
};

export type DataColumn<Row> = {
  head: string;
  cell(row: Row): ReactNode;
  /** Right-aligns the column. */
  numeric?: boolean;
};

export function DataTable<Row>({
  label,
  columns,
  rows,
  keyOf,
  initialRows = Infinity,
  className = '',
}: DataTableProps<Row>) {
  const [all, setAll] = useState(false);
  const shown = all ? rows : rows.slice(0, initialRows);
  return (
    <div className={`relative overflow-x-auto ${className}`} tabIndex={0} role="group" aria-label={label}>
      <table className="w-full text-left wrap-break-word">
        <thead className="sticky top-0 bg-sunken text-sm text-faint">
          <tr>
            {columns.map(({ head, numeric }) => (
              <th
                key={head}
                scope="col"
                className={`px-3 py-1 font-normal whitespace-nowrap first:pl-5 last:pr-5 ${numeric === true ? 'text-right' : ''}`}
              >
                <UntrustedText text={head} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((row, index) => (
            <tr key={keyOf(row, index)} className="border-t border-line align-top">
              {columns.map(({ head, numeric, cell }, column) => {
                const cellClass = `px-3 py-1.5 first:pl-5 last:pr-5 ${numeric === true ? 'text-right whitespace-nowrap' : 'max-w-72'}`;
                return column === 0 ? (
                  <th key={head} scope="row" className={`${cellClass} font-medium`}>
                    {cell(row)}
                  </th>
                ) : (
                  <td key={head} className={cellClass}>
                    {cell(row)}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > shown.length && (
        <Button look="link" onClick={() => setAll(true)} className="px-5 py-2 underline underline-offset-3">
          Show all {formatCount(rows.length)}
        </Button>
      )}
    </div>
  );
}
