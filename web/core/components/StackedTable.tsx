import type { ReactNode } from 'react';

type Column = {
  head: string;
  /** Displayed in place of the heading, such as the axis of a chart. A phone shows it in each cell. */
  scale?: ReactNode;
  /** A width class for wide screens. */
  width?: string;
  /** The column holds buttons, so only screen readers get its heading. */
  isAction?: boolean;
};

type StackedTableProps = {
  label: string;
  columns: readonly Column[];
  /** The first cell is the heading of its row. On a phone, a null cell takes no space. */
  rows: readonly { key: string; cells: readonly ReactNode[] }[];
  isDense?: boolean;
  /** On a phone, the cells share lines and have no labels. */
  isInline?: boolean;
};

const ROW = 'gap-x-3 align-baseline max-md:flex max-md:px-5 max-md:py-3';
const CELL = 'md:px-3 md:py-(--row) md:first:pl-5 md:last:pr-5';
const PHONE_LABEL =
  'max-md:grid max-md:grid-cols-[5.5rem_minmax(0,1fr)] max-md:items-baseline max-md:before:text-sm max-md:before:text-faint max-md:before:content-[attr(data-label)]';

/** A short table whose rows become labeled blocks on a phone, so that no text or button scrolls out of view. */
export function StackedTable({ label, columns, rows, isDense, isInline }: StackedTableProps) {
  const phoneCell = isInline ? 'max-md:text-sm max-md:text-soft' : PHONE_LABEL;
  return (
    <table
      aria-label={label}
      className={`w-full table-fixed text-left wrap-anywhere max-md:block ${isDense ? '[--row:0.375rem]' : '[--row:0.625rem]'}`}
    >
      <thead className="border-b border-line bg-sunken text-sm text-faint max-md:hidden">
        <tr>
          {columns.map(({ head, scale, width = '', isAction }) => (
            <th key={head} scope="col" className={`px-3 py-1 font-normal first:pl-5 ${width}`}>
              <span className={isAction === true || scale !== undefined ? 'sr-only' : ''}>{head}</span>
              {scale}
            </th>
          ))}
        </tr>
      </thead>
      <tbody className="divide-y divide-line max-md:block">
        {rows.map(({ key, cells }) => (
          <tr key={key} className={`${ROW} ${isInline ? 'flex-wrap items-baseline' : 'flex-col gap-y-1'}`}>
            {columns.map(({ head, scale, isAction }, index) => {
              const cell = cells[index] ?? null;
              if (index === 0)
                return (
                  <th key={head} scope="row" className={`${CELL} font-medium max-md:w-full`}>
                    {cell}
                  </th>
                );
              const onPhone = cell === null ? 'max-md:hidden' : isAction === true ? '' : phoneCell;
              return (
                <td key={head} data-label={head} className={`${CELL} ${onPhone}`}>
                  <div className={isAction === true ? 'flex md:justify-end' : ''}>{cell}</div>
                  {scale !== undefined && <div className="col-start-2 md:hidden">{scale}</div>}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
