/**
 * The selected time, such as `?at=2026-11-20T03:12:07Z`. Links preserve it. Without it, pages show live data.
 */

import { type ReactNode, createContext, use } from 'react';
import { useLocation } from 'react-router';
import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { type Param, withParam } from './param.ts';

/** The time that a page shows: `live`, or a timestamp in Unix milliseconds. */
export type At = 'live' | number;

/** A missing or invalid timestamp means live. */
export const AT: Param<At> = {
  read: (params) => parseRfc3339(params.get('at')) ?? 'live',
  write: (at) => ({ at: at === 'live' ? '' : formatRfc3339(at) }),
};

export const parseAt = AT.read;

/** Returns the `at` parameter if it is present but invalid, otherwise null. */
export function invalidAt(params: URLSearchParams): string | null {
  const text = params.get('at');
  return parseRfc3339(text) === null ? text : null;
}

/** Returns a copy of `params` with `at` replaced, or removed for live. */
export const withAt = (params: URLSearchParams, at: At): URLSearchParams => withParam(params, AT, at);

/** Defaults to live outside an `AtProvider`. */
const AtContext = createContext<At>('live');

/** False for the pages that show the present, or times of their own. They only pass the selected time on. */
export const dependsOnAt = (pathname: string): boolean =>
  !/^\/(incidents|settings|help|docs|enrol|clusters\/[^/]+\/(maintenance|compare))/.test(pathname);

export function AtProvider({ children }: { children: ReactNode }) {
  const { pathname, search } = useLocation();
  const at = parseAt(new URLSearchParams(search));
  return (
    <KeptAtContext value={at}>
      <AtContext value={dependsOnAt(pathname) ? at : 'live'}>{children}</AtContext>
    </KeptAtContext>
  );
}

export const useAt = (): At => use(AtContext);
