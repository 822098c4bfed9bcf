/** What of a page is filtered, sorted and chosen stands in its address. Each choice is read and written here in the same way. */
import { useMemo } from 'react';
import { type NavigateOptions, useSearchParams } from 'react-router';
import type { Sort } from '../lib/rows.ts';

/** A choice: one parameter of the address, or a few that belong together. */
export type Param<T> = {
  /** What is missing, or makes no sense, is as usual. */
  read(params: URLSearchParams): T;
  /** The text of each parameter by its name. An empty one is left out, as that of what is usual. */
  write(value: T): Readonly<Record<string, string>>;
};

/** `params` with this value instead of theirs. */
export function withParam<T>(params: URLSearchParams | string, param: Param<T>, value: T): URLSearchParams {
  const next = new URLSearchParams(params);
  for (const [name, text] of Object.entries(param.write(value))) {
    if (text === '') next.delete(name);
    else next.set(name, text);
  }
  return next;
}

/** Steps of one view are no places to go back to. The next press may follow at once, and has to begin where this one ended. */
const STEP: NavigateOptions = { replace: true, preventScrollReset: true, flushSync: true };

/** The value in the address of the page; the same one for as long as the address is. */
export function useParam<T>(
  param: Param<T>,
  options: NavigateOptions = STEP,
): [value: T, set: (value: T) => void] {
  const [params, setParams] = useSearchParams();
  const value = useMemo(() => param.read(params), [param, params]);
  // From the address as it is then: a choice that is not drawn yet is not in `params`, and would be undone.
  return [value, (next) => setParams(withParam(location.search, param, next), options)];
}

/** One of a few, of which the first is the usual one. `words`: what they are called in the address, if not the same. */
export function choiceOf<T extends string>(
  name: string,
  choices: readonly [T, ...T[]],
  words?: Readonly<Record<T, string>>,
): Param<T> {
  const [usual] = choices;
  const wordOf = (choice: T): string => words?.[choice] ?? choice;
  return {
    read: (params) => choices.find((choice) => wordOf(choice) === params.get(name)) ?? usual,
    write: (choice) => ({ [name]: choice === usual ? '' : wordOf(choice) }),
  };
}

type SortParam<Column extends string, Any extends string | null> = Param<Sort<Any>> & {
  /** The order in which a column is sorted first. */
  first(column: Column): Sort<Any>;
  /** What a press on the head of a column leads to: its first order, the other way round, and the usual one again. */
  next(sort: Sort<Any>, column: Column): Sort<Any>;
};

/** The order of a table: `name`, or `-name` for descending. `mostFirst`: of these the most is looked for first. */
export function sortOf<Column extends string, Usual extends Column | null>(
  name: string,
  columns: readonly Column[],
  usual: Sort<Usual>,
  mostFirst: readonly Column[] = [],
): SortParam<Column, Column | Usual> {
  const first = (column: Column): Sort<Column | Usual> => ({
    column,
    descending: mostFirst.includes(column),
  });
  return {
    read(params) {
      const text = params.get(name) ?? '';
      const column = columns.find((known) => known === text.replace(/^-/, ''));
      return column === undefined ? usual : { column, descending: text.startsWith('-') };
    },
    write({ column, descending }) {
      const isUsual = column === usual.column && descending === usual.descending;
      return { [name]: isUsual ? '' : `${descending ? '-' : ''}${column}` };
    },
    first,
    next(sort, column) {
      const { descending } = first(column);
      if (sort.column !== column) return { column, descending };
      if (sort.descending === descending) return { column, descending: !descending };
      // Where the usual order is that of a head, the others go to and fro, too.
      return usual.column === null ? usual : { column, descending };
    },
  };
}
