/** The only place that writes a query into a URL. The linter rejects a query that is concatenated elsewhere. */

import { formatRfc3339 } from '~domain/text/rfc3339.ts';

/** A list repeats its parameter. A missing or empty value omits it. */
export type Query = Readonly<Record<string, string | number | readonly string[] | null | undefined>>;

/** Sets parameters in a path. Its fragment and its other parameters stay. */
export function urlOf(path: string, query: Query | URLSearchParams): string {
  const [, pathname = '', search, fragment = ''] = /^([^?#]*)([^#]*)(.*)$/s.exec(path) ?? [];
  const params = new URLSearchParams(search);
  const entries =
    query instanceof URLSearchParams
      ? [...query]
      : Object.entries(query).flatMap(([name, value]) =>
          [value ?? []].flat().flatMap((each) => (each === '' ? [] : [[name, String(each)] as const])),
        );
  for (const [name] of entries) params.delete(name);
  for (const [name, value] of entries) params.append(name, value);
  // oxlint-disable-next-line rollcall/no-query-concatenation
  return `${pathname}${params.size === 0 ? '' : `?${params}`}${fragment}`;
}

/** The value of a time parameter. The present needs none. */
export const timeParam = (atMs: number | 'live' | null): string | null =>
  typeof atMs === 'number' ? formatRfc3339(atMs) : null;

/** A null end is the present. */
export const rangeParams = ({ fromMs, toMs }: { fromMs: number | null; toMs: number | null }): Query => ({
  from: timeParam(fromMs),
  to: timeParam(toMs),
});
