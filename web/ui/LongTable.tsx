import { type CSSProperties, type ReactNode, lazy, useDeferredValue, useMemo, useRef } from 'react';
import type { Sort } from '../lib/rows.ts';
import { Icon } from './Icon.tsx';
import { Suspense, useHydrating } from './Suspense.tsx';
import { type RowLook, type TableColumn, TableRow } from './TableRow.tsx';

type LongTableProps<Row, Name extends string> = {
  label: string;
  rows: readonly Row[];
  /** Unlike that of any other row. */
  keyOf(row: Row): string;
  /** Those that are shown, in their order, out of all that there are. */
  columns: readonly Name[];
  looks: Readonly<Record<Name, TableColumn<Row>>>;
  /** The column that says which row it is. */
  head: Name;
  /** None: nothing in it has an age. */
  nowMs?: number;
  markOf?: (row: Row) => string;
  besides?: (row: Row, columns: number) => ReactNode;
  /** None: its order is no choice. */
  sort?: Sort<Name | null>;
  onSort?: (column: Name) => void;
  /** How high a row probably is, pixels: it is measured once it comes into sight. `stacked`: on a narrow screen. */
  guessPx(row: Row, stacked: boolean): number;
  /** Each row is a link, among which keys move the focus; otherwise the list itself takes it, to be scrolled. */
  linked?: boolean;
  /** The heads are there on a narrow screen, too, where nothing else changes the order. */
  headed?: boolean;
  className?: string;
};

/** As many are drawn at once without keeping anybody waiting; of more, only those in sight are in the document. */
const MOST_DRAWN = 60;

/** What it takes to leave rows out is loaded where there are so many. */
const RowsInSight = lazy(async () => ({ default: (await import('./RowsInSight.tsx')).RowsInSight }));

/** A ref for the first rows. When other rows replace them, it moves the focus to the new row at the same place. */
const keepFocus = (body: HTMLElement | null) => (): void => {
  const table = body?.parentNode;
  const index = body?.querySelector('tr:focus-within')?.ariaRowIndex;
  if (index === undefined) return;
  queueMicrotask(() =>
    table?.querySelector<HTMLElement>(`[aria-rowindex="${index}"] a`)?.focus({ preventScroll: true }),
  );
};

/**
 * The first rows of many while the page takes over what the proxy has rendered: React leaves them alone, since others take their place
 * before they would have to do anything. Their links work by themselves.
 */
const AS_RENDERED = (
  <tbody ref={keepFocus} role="rowgroup" className="rows-drawn block" suppressHydrationWarning>
    {''}
  </tbody>
);
const inBrowser = typeof document === 'object';

const unmarked = (): string => '';
const nothing = (): null => null;

/** A table of any length. Its rows are grids of their own; on a narrow screen the cells of a row are stacked. */
export function LongTable<Row, Name extends string>({
  label,
  rows,
  keyOf,
  columns,
  looks,
  head,
  nowMs = 0,
  markOf = unmarked,
  besides = nothing,
  sort,
  onSort,
  guessPx,
  linked = false,
  headed = false,
  className = '',
}: LongTableProps<Row, Name>) {
  const scroller = useRef<HTMLDivElement>(null);
  // The first rows stay until others are there to take their place.
  const hydrating = useDeferredValue(useHydrating());
  // The same while the table scrolls: a new one would have every row drawn anew.
  const look = useMemo(
    (): RowLook<Row> => ({
      columns: columns.map((name) => ({ ...looks[name], name, isHead: name === head })),
      nowMs,
      markOf,
      besides,
    }),
    [columns, looks, head, nowMs, markOf, besides],
  );
  const tracks = columns.map((name) => looks[name].track).join(' ');
  const style: CSSProperties & { '--tracks': string } = { '--tracks': tracks };
  const first = (
    <tbody ref={keepFocus} role="rowgroup" className="rows-drawn block">
      {rows.slice(0, MOST_DRAWN).map((row, index) => (
        <TableRow key={keyOf(row)} row={row} look={look} index={index} />
      ))}
    </tbody>
  );
  return (
    <div
      ref={scroller}
      {...(linked ? { 'data-shortcut': 'rows' } : { tabIndex: 0, role: 'group', 'aria-label': label })}
      className={`max-h-[75dvh] min-h-0 scroll-pt-8 overflow-auto overscroll-x-contain outline-offset-[-2px] ${className}`}
    >
      <table
        role="table"
        aria-label={label}
        aria-rowcount={rows.length + 1}
        style={style}
        className="block w-full md:min-w-min"
      >
        <thead role="rowgroup" className={`sticky top-0 z-10 block ${headed ? '' : 'max-md:sr-only'}`}>
          <tr
            role="row"
            aria-rowindex={1}
            className={`member-head ${headed ? 'max-md:flex! max-md:flex-wrap' : ''}`}
          >
            {columns.map((name) => {
              const order = sort?.column === name ? sort : null;
              return (
                <Head
                  key={name}
                  label={looks[name].label}
                  order={order && (order.descending ? 'descending' : 'ascending')}
                  onPress={onSort && (() => onSort(name))}
                />
              );
            })}
          </tr>
        </thead>
        {rows.length <= MOST_DRAWN ? (
          first
        ) : (
          <Suspense fallback={first}>
            {!hydrating ? (
              <RowsInSight {...{ rows, keyOf, look, guessPx, scroller }} />
            ) : inBrowser ? (
              AS_RENDERED
            ) : (
              first
            )}
          </Suspense>
        )}
      </table>
      {rows.length > MOST_DRAWN && (
        <noscript>{`These are ${MOST_DRAWN} of ${rows.length} ${label.toLowerCase()}.`}</noscript>
      )}
    </div>
  );
}

type HeadProps = {
  label: string;
  /** Null: the table is not sorted by it. */
  order: 'ascending' | 'descending' | null;
  onPress: (() => void) | undefined;
};

/** The head of a column, a button where it sorts. */
function Head({ label, order, onPress }: HeadProps) {
  return (
    <th
      role="columnheader"
      scope="col"
      aria-sort={order ?? undefined}
      className="min-w-0 text-left font-normal"
    >
      {onPress === undefined ? (
        label
      ) : (
        <button
          type="button"
          onClick={onPress}
          className={`-mx-1.5 flex max-w-full items-center gap-1 rounded-sm px-1.5 hover:text-ink ${order === null ? '' : 'font-semibold text-ink'}`}
        >
          <span className="one-line">{label}</span>
          {order !== null && <Icon name={order === 'descending' ? 'down' : 'up'} className="size-3" />}
        </button>
      )}
    </th>
  );
}
