/**
 * The user's time zone, theme, table columns, sort orders and digest range, which are stored in the browser.
 * Shared links do not carry the zone and theme.
 */

import { type ReactNode, createContext, use, useMemo, useSyncExternalStore } from 'react';
import { appearanceCookieName } from '~domain/access/appearance-cookie.ts';
import { type Zone, toZone } from '#web/lib/time/instant.ts';
import { BASE_PATH } from './base-path.ts';
import { type Param, withParam } from './param.ts';

export type Theme = 'system' | 'light' | 'dark';
const COLUMNS_KEYS = ['memberColumns', 'instanceColumns'] as const;
const SORT_KEYS = ['memberSort', 'instanceSort'] as const;
export type RememberedKey = (typeof COLUMNS_KEYS | typeof SORT_KEYS)[number] | 'digestDays';
/** Choices are written as in `?columns=`, `?sort=` and `?days=`. If one is missing or empty, the default applies. */
export type Appearance = { zone: Zone; theme: Theme } & { [Key in RememberedKey]?: string };

export const THEMES: readonly Theme[] = ['system', 'light', 'dark'];
/** The zones that are offered without searching. */
export const ZONES: readonly Zone[] = ['utc', 'local'];

const defaults: Appearance = { zone: 'utc', theme: 'system' };

/** The configured `timeZone`, which applies unless the user or the URL selects another. */
export const defaultZone = (): Zone => defaults.zone;

/** Must run before anything is rendered. A zone that this browser does not know falls back to UTC. */
export function setDefaultZone(name = ''): void {
  defaults.zone = toZone(name) ?? 'utc';
  current = null;
}

/** Omits missing and invalid values. */
function parseChoices(query: URLSearchParams | string | undefined): Partial<Appearance> {
  const params = new URLSearchParams(query);
  const zone = toZone(params.get('zone') ?? '');
  const theme = THEMES.find((candidate) => candidate === params.get('theme'));
  const choices: Partial<Appearance> = { ...(theme && { theme }), ...(zone && { zone }) };
  for (const key of COLUMNS_KEYS) {
    const text = params.get(key) ?? '';
    // Every saved list starts with the name. The length limit keeps the cookie valid.
    if (/^name(,[a-z,-]{1,300})?$/.test(text)) choices[key] = text;
  }
  for (const key of SORT_KEYS) {
    const text = params.get(key) ?? '';
    if (/^worst,[a-z-]{1,30}$/.test(text)) choices[key] = text;
  }
  const digestDays = params.get('digestDays') ?? '';
  if (/^\d\d?$/.test(digestDays)) choices.digestDays = digestDays;
  return choices;
}

export const parseDisplay = (params: URLSearchParams): Appearance => ({
  ...defaults,
  ...parseChoices(params),
});

/** Returns a copy of `params` with the zone and theme replaced. Default values are omitted. */
export const withDisplay = (params: URLSearchParams, display: Appearance): URLSearchParams =>
  withParam(params, DISPLAY, display);

const DISPLAY: Param<Appearance> = {
  read: parseDisplay,
  write: ({ zone, theme }) => ({
    zone: zone === defaults.zone ? '' : zone,
    theme: theme === defaults.theme ? '' : theme,
  }),
};

const STORAGE_KEY = 'rollcall appearance';

function loadChoices(): Partial<Appearance> {
  try {
    return parseChoices(localStorage[STORAGE_KEY]);
  } catch {
    return {};
  }
}

/** Saves only what was chosen, so that the rest keeps following the defaults. */
function saveChoices(change: Partial<Appearance>): void {
  try {
    localStorage[STORAGE_KEY] = String(new URLSearchParams({ ...loadChoices(), ...change }));
    syncAppearanceCookie();
  } catch {
    // If storage is unavailable, the preference still applies to the current page.
  }
}

/**
 * Writes the saved appearance to a cookie for server-side rendering. Deletes the cookie if nothing was
 * chosen. It is `lax` so that it also applies to a link from another site, such as an alert in a chat.
 */
export function syncAppearanceCookie(): void {
  try {
    const params = new URLSearchParams(loadChoices());
    const maxAgeS = params.size === 0 ? 0 : 31_536_000;
    params.set('here', new Intl.DateTimeFormat().resolvedOptions().timeZone);
    document.cookie = `${appearanceCookieName(location.port)}=${params}; path=${BASE_PATH || '/'}; samesite=lax; max-age=${maxAgeS}`;
  } catch {
    // Without the cookie, the server renders the defaults and the client corrects them.
  }
}

type Display = Appearance & {
  /** Applies the change to all pages and saves it for future visits. */
  choose(change: Partial<Appearance>): void;
};

const DisplayContext = createContext<Display>({ ...defaults, choose() {} });

/** Null until first read from storage. */
let current: Appearance | null = null;
const getCurrent = (): Appearance => (current ??= { ...defaults, ...loadChoices() });
const listeners = new Set<() => void>();

function choose(change: Partial<Appearance>): void {
  current = { ...getCurrent(), ...change };
  saveChoices(change);
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * Provides the user's appearance. During hydration it uses the enclosing context, to match the
 * server-rendered HTML.
 */
export function DisplayProvider({ children }: { children: ReactNode }) {
  const rendered = useDisplay();
  const {
    zone,
    theme,
    memberColumns = '',
    instanceColumns = '',
    memberSort = '',
    instanceSort = '',
    digestDays = '',
  } = useSyncExternalStore(subscribe, getCurrent, () => rendered);
  const display = useMemo(
    () => ({ zone, theme, memberColumns, instanceColumns, memberSort, instanceSort, digestDays, choose }),
    [zone, theme, memberColumns, instanceColumns, memberSort, instanceSort, digestDays],
  );
  return <DisplayContext value={display}>{children}</DisplayContext>;
}

/** Overrides the appearance for a subtree. */
export function DisplayOverride({ display, children }: { display: Appearance; children: ReactNode }) {
  return <DisplayContext value={{ ...display, choose() {} }}>{children}</DisplayContext>;
}

export const useDisplay = (): Display => use(DisplayContext);

export const useZone = (): Zone => useDisplay().zone;
