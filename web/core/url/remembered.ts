/** URL parameters that the browser remembers, such as the columns and the order of a table. */

import { useLayoutEffect, useMemo } from 'react';
import { useLocation } from 'react-router';
import type { Sort } from '#web/lib/rows.ts';
import { type RememberedKey, useDisplay } from './display.tsx';
import { type Param, useParam } from './param.ts';

type Remembered<T> = [value: T, set: (value: T) => void];

/** The URL's value, or else the one that the user last chose. Only `set` changes that choice. */
export function useRemembered<T>(
  name: string,
  param: Param<T>,
  key: RememberedKey,
  toSaved = (value: T): T => value,
): Remembered<T> {
  const display = useDisplay();
  const route = useLocation();
  const [, setInUrl] = useParam(param);
  const text = new URLSearchParams(route.search).get(name) ?? (display[key] || null);
  // A copied address must open the same view. This bypasses the router, which would cancel a pending navigation.
  useLayoutEffect(() => {
    const url = new URL(location.href);
    if (!url.pathname.endsWith(route.pathname) || url.searchParams.get(name) === text) return;
    if (text === null) url.searchParams.delete(name);
    else url.searchParams.set(name, text);
    history.replaceState(history.state, '', url);
  }, [route, name, text]);
  return [
    useMemo(
      () => param.read(new URLSearchParams(text === null ? {} : { [name]: text })),
      [param, name, text],
    ),
    (value) => {
      display.choose({ [key]: param.write(toSaved(value))[name] });
      setInUrl(value);
    },
  ];
}

export const useColumns = <T>(param: Param<T>, key: RememberedKey): Remembered<T> =>
  useRemembered('columns', param, key);

/** An order that was chosen on an earlier visit must not hide what has failed since, so it is saved with `worstFirst`. */
export const useSort = <T extends Sort<string | null>>(param: Param<T>, key: RememberedKey): Remembered<T> =>
  useRemembered('sort', param, key, (sort) => ({ ...sort, worstFirst: true }));
