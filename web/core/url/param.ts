/** Helpers for storing a page's filters, sort order and selections in the URL. */

import { useMemo } from 'react';
import { type NavigateOptions, useNavigate, useSearchParams } from 'react-router';
import type { Sort } from '#web/lib/rows.ts';

/** Maps a value to one query parameter, or to several related ones. */
export type Param<T> = {
  /** Returns the default if the parameters are missing or invalid. */
  read(params: URLSearchParams): T;
  /**
   * Returns the parameters by name. An empty string removes the parameter, which is how defaults are omitted.
   */
  write(value: T): Readonly<Record<string, string>>;
};

/** Returns a copy of `params` with the value written to it. */
export function withParam<T>(params: URLSearchParams | string, param: Param<T>, value: T): URLSearchParams {
  const next = new URLSearchParams(params);
  for (const [name, text] of Object.entries(param.write(value))) {
    if (text === '') next.delete(name);
    else next.set(name, text);
  }
  return next;
}

/**
 * View changes do not add browser history entries. They render synchronously, so that a quick second click
 * sees the updated state. They also skip the route loaders, which would delay them.
 */
const REPLACE_OPTIONS: NavigateOptions = {
  replace: true,
  preventScrollReset: true,
  flushSync: true,
  defaultShouldRevalidate: false,
};

/** The last change, until its loaders have finished and the router has written it to the URL. */
let pending: URLSearchParams | null = null;

/** The query with all changes so far. A change that started from the rendered query would revert the others. */
export const latestParams = (): URLSearchParams => pending ?? new URLSearchParams(location.search);

/**
 * Reads and writes a value in the URL. The value keeps its identity until the query string changes. `update`
 * derives the new value from the latest one, which may not have loaded or rendered yet.
 */
export function useParam<T>(
  param: Param<T>,
  options: NavigateOptions = REPLACE_OPTIONS,
): [value: T, set: (value: T) => void, update: (change: (current: T) => T) => void] {
  const [params] = useSearchParams();
  const navigate = useNavigate();
  const value = useMemo(() => param.read(params), [param, params]);
  const set = (next: T): void => {
    const changed = withParam(latestParams(), param, next);
    pending = changed;
    void Promise.resolve(navigate({ search: String(changed) }, options)).finally(() => {
      if (pending === changed) pending = null;
    });
  };
  return [value, set, (change) => set(change(param.read(latestParams())))];
}

/**
 * An enum parameter that defaults to the first choice. `aliases` maps choices to different spellings in the
 * URL.
 */
export function enumParam<T extends string>(
  name: string,
  choices: readonly [T, ...T[]],
  aliases?: Readonly<Record<T, string>>,
): Param<T> {
  const [defaultValue] = choices;
  const aliasOf = (choice: T): string => aliases?.[choice] ?? choice;
  return {
    read: (params) => choices.find((choice) => aliasOf(choice) === params.get(name)) ?? defaultValue,
    write: (choice) => ({ [name]: choice === defaultValue ? '' : aliasOf(choice) }),
  };
}

type SortParam<Column extends string, Any extends string | null> = Param<Sort<Any>> & {
  /** Returns the initial sort order for a column. */
  first(column: Column): Sort<Any>;
  /** Returns the order after a click on a column header. It cycles through initial, reversed and default. */
  next(sort: Sort<Any>, column: Column): Sort<Any>;
};

/**
 * A sort parameter: `name`, or `-name` for descending. The prefix `worst,` sets `worstFirst`. Columns in
 * `descendingFirst` start in descending order.
 */
export function sortParam<Column extends string, DefaultColumn extends Column | null>(
  name: string,
  columns: readonly Column[],
  defaultValue: Sort<DefaultColumn>,
  descendingFirst: readonly Column[] = [],
): SortParam<Column, Column | DefaultColumn> {
  const first = (column: Column): Sort<Column | DefaultColumn> => ({
    column,
    descending: descendingFirst.includes(column),
  });
  return {
    read(params) {
      const [, worst, minus, text] = /^(worst,)?(-)?(.*)/s.exec(params.get(name) ?? '') ?? [];
      const column = columns.find((candidate) => candidate === text);
      if (column === undefined) return defaultValue;
      return { column, descending: minus !== undefined, ...(worst !== undefined && { worstFirst: true }) };
    },
    write({ column, descending, worstFirst }) {
      const isDefault = column === defaultValue.column && descending === defaultValue.descending;
      return { [name]: isDefault ? '' : `${worstFirst ? 'worst,' : ''}${descending ? '-' : ''}${column}` };
    },
    first,
    next(sort, column) {
      const { descending } = first(column);
      if (sort.column !== column) return { column, descending };
      if (sort.descending === descending) return { column, descending: !descending };
      // If the default order is itself a column, toggle between the two directions instead of returning to
      // it.
      return defaultValue.column === null ? defaultValue : { column, descending };
    },
  };
}
