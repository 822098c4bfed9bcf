import { useLayoutEffect, useMemo } from 'react';
import { useLocation } from 'react-router';
import { type ColumnsKey, useDisplay } from './display.tsx';
import { type Param, useParam } from './param.ts';

/**
 * A table's columns: those of the URL, or else the ones that the user last chose. Only `set` changes that
 * choice. Nothing is remembered if `key` is null.
 */
export function useColumns<T>(param: Param<T>, key: ColumnsKey | null): [value: T, set: (value: T) => void] {
  const display = useDisplay();
  const route = useLocation();
  const [, setInUrl] = useParam(param);
  const columns = new URLSearchParams(route.search).get('columns') ?? ((key && display[key]) || null);
  // A copied address must open the same view. This bypasses the router, which would cancel a pending navigation.
  useLayoutEffect(() => {
    const url = new URL(location.href);
    if (!url.pathname.endsWith(route.pathname) || url.searchParams.get('columns') === columns) return;
    if (columns === null) url.searchParams.delete('columns');
    else url.searchParams.set('columns', columns);
    history.replaceState(history.state, '', url);
  }, [route, columns]);
  return [
    useMemo(() => param.read(new URLSearchParams(columns === null ? {} : { columns })), [param, columns]),
    (value) => {
      if (key !== null) display.choose({ [key]: param.write(value)['columns'] });
      setInUrl(value);
    },
  ];
}
