import {
  type CSSProperties,
  type ReactNode,
  lazy,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
} from 'react';
import type { Sort } from '../lib/rows.ts';
import { Button } from './Button.tsx';
import { Icon } from './Icon.tsx';
import { fitNameColumns, minWidthRem } from './name-columns.ts';
import { OffscreenColumns } from './OffscreenColumns.tsx';
import { Suspense, useHydrating } from './Suspense.tsx';
import { type RowConfig, type TableColumn, TableRow } from './TableRow.tsx';
import { useWidthRem } from './useWidthRem.ts';
import { hideCutRow } from './whole-rows.ts';

type LongTableProps<Row, Name extends string> = {
  label: string;
  rows: readonly Row[];
  keyOf(row: Row): string;
  /** The visible columns, in order. */
  columns: readonly Name[];
  columnDefs: Readonly<Record<Name, TableColumn<Row>>>;
  /** The column that provides the row headers. */
  head: Name;
  /** The current time. Omit it if no cell shows a relative time. */
  nowMs?: number;
  rowClassName?: (row: Row) => string;
  extraCells?: (row: Row) => ReactNode;
  /** The current sort order. Omit it if the table is not sortable. */
  sort?: Sort<Name | null>;
  onSort?: (column: Name) => void;
  /** The estimated row height, used until the row is measured. `stacked` is true on narrow screens. */
  estimateHeightPx(row: Row, stacked: boolean): number;
  /**
   * Set if each row contains a link, so that shortcuts move the focus between rows. Otherwise the scroll
   * container is focusable.
   */
  linked?: boolean;
  /** Shows the column headers on narrow screens too, for tables with no other sort control. */
  alwaysShowHeader?: boolean;
  /** Gives the table its full height, so that the page scrolls instead of a box. */
  scrollsPage?: boolean;
  className?: string;
};

/** Tables with more rows than this are virtualized. */
const MAX_STATIC_ROWS = 60;

/** Assumed until the table is measured: the content of a window of 1440 px. */
export const USUAL_WIDTH_REM = 86;

/** The virtualization code is loaded only for long tables. */
const VirtualRows = lazy(async () => ({ default: (await import('./VirtualRows.tsx')).VirtualRows }));

/**
 * A ref callback for the body that is shown before virtualization. When the virtualized rows replace it,
 * focus moves to the new row at the same index.
 */
const keepFocus = (body: HTMLElement | null) => (): void => {
  const table = body?.parentNode;
  const index = body?.querySelector('tr:focus-within')?.ariaRowIndex;
  if (index === undefined) return;
  queueMicrotask(() =>
    table?.querySelector<HTMLElement>(`[aria-rowindex="${index}"] a`)?.focus({ preventScroll: true }),
  );
};

/**
 * Leaves the server-rendered rows of a long table untouched during hydration, because virtualized rows
 * replace them right afterwards. Their links work without React.
 */
const SERVER_RENDERED_BODY = (
  <tbody ref={keepFocus} role="rowgroup" className="rows-drawn block" suppressHydrationWarning>
    {''}
  </tbody>
);
const inBrowser = typeof document === 'object';

const noClassName = (): string => '';
const noExtraCells = (): null => null;

/** A table for any number of rows. Each row is a CSS grid, and its cells stack on narrow screens. */
export function LongTable<Row, Name extends string>({
  label,
  rows,
  keyOf,
  columns,
  columnDefs,
  head,
  nowMs = 0,
  rowClassName = noClassName,
  extraCells = noExtraCells,
  sort,
  onSort,
  estimateHeightPx,
  linked = false,
  alwaysShowHeader = false,
  scrollsPage = false,
  className = '',
}: LongTableProps<Row, Name>) {
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => (scrollsPage ? undefined : hideCutRow(scroller.current)), [scrollsPage]);
  // Deferred, so that the initial rows stay until the virtualized rows are ready.
  const hydrating = useDeferredValue(useHydrating());
  const widthRem = useWidthRem(scroller, USUAL_WIDTH_REM);
  const fitted = useMemo(() => {
    const chosen = columns.map((name) => ({ ...columnDefs[name], name, isHead: name === head }));
    return fitNameColumns(chosen, rows, widthRem);
  }, [columns, columnDefs, head, rows, widthRem]);
  // Memoized, because a new object would re-render every row during scrolling.
  const rowConfig = useMemo(
    (): RowConfig<Row> => ({ columns: fitted, nowMs, rowClassName, extraCells }),
    [fitted, nowMs, rowClassName, extraCells],
  );
  const tracks = fitted.map(({ track }) => track).join(' ');
  const style: CSSProperties & { '--tracks': string } = { '--tracks': tracks };
  // The header cannot stick to the page from inside a box that scrolls sideways.
  const sticksToPage = scrollsPage && !hydrating && minWidthRem(fitted) < widthRem + 0.1;
  const first = (
    <tbody ref={keepFocus} role="rowgroup" className="rows-drawn block">
      {rows.slice(0, MAX_STATIC_ROWS).map((row, index) => (
        <TableRow key={keyOf(row)} row={row} rowConfig={rowConfig} index={index} />
      ))}
    </tbody>
  );
  const box = (
    <div
      ref={scroller}
      {...(linked ? { 'data-shortcut': 'rows' } : { tabIndex: 0, role: 'group', 'aria-label': label })}
      className={`${scrollsPage ? 'page-rows' : 'max-h-[75dvh]'} ${sticksToPage ? 'overflow-clip' : 'overflow-auto'} min-h-0 scroll-pt-8 overscroll-x-contain outline-offset-[-2px] ${className}`}
    >
      <table
        role="table"
        aria-label={label}
        aria-rowcount={rows.length + 1}
        style={style}
        className="block w-full md:min-w-min"
      >
        <thead
          role="rowgroup"
          className={`sticky ${sticksToPage ? 'top-12' : 'top-0'} z-10 block ${alwaysShowHeader ? '' : 'max-md:sr-only'}`}
        >
          <tr
            role="row"
            aria-rowindex={1}
            className={`member-head ${alwaysShowHeader ? 'max-md:flex! max-md:flex-wrap max-md:gap-y-1.5' : ''}`}
          >
            {columns.map((name) => {
              const order = sort?.column === name ? sort : null;
              return (
                <ColumnHeader
                  key={name}
                  label={columnDefs[name].label}
                  order={order && (order.descending ? 'descending' : 'ascending')}
                  onPress={columnDefs[name].sortable === false ? undefined : onSort && (() => onSort(name))}
                />
              );
            })}
          </tr>
        </thead>
        {rows.length <= MAX_STATIC_ROWS ? (
          first
        ) : (
          <Suspense fallback={first}>
            {!hydrating ? (
              <VirtualRows {...{ rows, keyOf, rowConfig, estimateHeightPx, scroller, scrollsPage }} />
            ) : inBrowser ? (
              SERVER_RENDERED_BODY
            ) : (
              first
            )}
          </Suspense>
        )}
      </table>
      {rows.length > MAX_STATIC_ROWS && (
        <noscript>{`Showing ${MAX_STATIC_ROWS} of ${rows.length} ${label.toLowerCase()}.`}</noscript>
      )}
    </div>
  );
  if (!scrollsPage) return box;
  return (
    <>
      <OffscreenColumns scroller={scroller} labels={fitted.map((column) => column.label)} />
      {box}
    </>
  );
}

type ColumnHeaderProps = {
  label: string;
  /** Null if the table is not sorted by this column. */
  order: 'ascending' | 'descending' | null;
  onPress: (() => void) | undefined;
};

function ColumnHeader({ label, order, onPress }: ColumnHeaderProps) {
  return (
    <th
      role="columnheader"
      scope="col"
      aria-sort={order ?? undefined}
      className="min-w-0 text-left font-normal"
    >
      {onPress === undefined ? (
        <span className="whitespace-nowrap">{label}</span>
      ) : (
        <Button
          look="ghost"
          onClick={onPress}
          className={`-mx-1.5 -my-0.75 max-w-[calc(100%+0.75rem)] ${order === null ? '' : 'font-semibold text-ink'}`}
        >
          <span className="one-line">{label}</span>
          {order !== null && <Icon name={order === 'descending' ? 'down' : 'up'} className="size-3" />}
        </Button>
      )}
    </th>
  );
}
