/**
 * The user's time zone and theme. They are stored in the browser, so shared links do not carry them. Older
 * links that do include them affect only the current tab.
 */

import { type ReactNode, createContext, use, useMemo, useSyncExternalStore } from 'react';
import { appearanceCookieName } from '~domain/access/appearance-cookie.ts';
import { type Zone, toZone } from '../../lib/time/instant.ts';
import { BASE_PATH, pagePath } from './base-path.ts';
import { type Param, withParam } from './param.ts';

export type Theme = 'system' | 'light' | 'dark';
export type Appearance = { zone: Zone; theme: Theme };

export const THEMES: readonly Theme[] = ['system', 'light', 'dark'];
/** The zones that are offered without searching. */
export const ZONES: readonly Zone[] = ['utc', 'local'];

const DEFAULT_APPEARANCE: Appearance = { zone: 'utc', theme: 'system' };

/** Missing or invalid values are taken from `fallback`. */
export function parseDisplay(params: URLSearchParams, fallback = DEFAULT_APPEARANCE): Appearance {
  const theme = params.get('theme');
  return {
    zone: toZone(params.get('zone') ?? '') ?? fallback.zone,
    theme: THEMES.find((candidate) => candidate === theme) ?? fallback.theme,
  };
}

/** Returns a copy of `params` with the zone and theme replaced. Default values are omitted. */
export const withDisplay = (params: URLSearchParams, display: Appearance): URLSearchParams =>
  withParam(params, DISPLAY, display);

const DISPLAY: Param<Appearance> = {
  read: parseDisplay,
  write: ({ zone, theme }) => ({
    zone: zone === DEFAULT_APPEARANCE.zone ? '' : zone,
    theme: theme === DEFAULT_APPEARANCE.theme ? '' : theme,
  }),
};

const STORAGE_KEY = 'rollcall appearance';

/** Reads this tab's preferences, falling back to the ones last saved by any tab. */
function loadAppearance(): Appearance {
  try {
    return parseDisplay(new URLSearchParams(sessionStorage[STORAGE_KEY] ?? localStorage[STORAGE_KEY]));
  } catch {
    return DEFAULT_APPEARANCE;
  }
}

function saveAppearance(display: Appearance, inAllTabs: boolean): void {
  try {
    const text = String(new URLSearchParams(display));
    sessionStorage[STORAGE_KEY] = text;
    if (!inAllTabs) return;
    localStorage[STORAGE_KEY] = text;
    syncAppearanceCookie();
  } catch {
    // If storage is unavailable, the preference still applies to the current page.
  }
}

/**
 * Writes the saved appearance to a cookie for server-side rendering. Deletes the cookie if the defaults
 * apply.
 */
export function syncAppearanceCookie(): void {
  try {
    const params = withDisplay(
      new URLSearchParams(),
      parseDisplay(new URLSearchParams(localStorage[STORAGE_KEY])),
    );
    const maxAgeS = params.size === 0 ? 0 : 31_536_000;
    params.set('here', new Intl.DateTimeFormat().resolvedOptions().timeZone);
    document.cookie = `${appearanceCookieName(location.port)}=${params}; path=${BASE_PATH || '/'}; samesite=strict; max-age=${maxAgeS}`;
  } catch {
    // Without the cookie, the server renders the defaults and the client corrects them.
  }
}

/**
 * Moves the zone and theme of an older link from the URL to this tab's storage. Wall URLs are left unchanged.
 */
export function importAppearanceFromUrl(): void {
  const url = new URL(location.href);
  if (!/[?&](zone|theme)=/.test(url.search) || /^(\/help)?\/wall/.test(pagePath())) return;
  saveAppearance(parseDisplay(url.searchParams, loadAppearance()), false);
  url.search = String(withDisplay(url.searchParams, DEFAULT_APPEARANCE));
  history.replaceState(null, '', url);
}

type Display = Appearance & {
  /** Applies the change to all pages and saves it for future visits. */
  choose(change: Partial<Appearance>): void;
};

const DisplayContext = createContext<Display>({ ...DEFAULT_APPEARANCE, choose() {} });

/** Null until first read from storage. */
let current: Appearance | null = null;
const getCurrent = (): Appearance => (current ??= loadAppearance());
const listeners = new Set<() => void>();

function choose(change: Partial<Appearance>): void {
  current = { ...getCurrent(), ...change };
  saveAppearance(current, true);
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
  const { zone, theme } = useSyncExternalStore(subscribe, getCurrent, () => rendered);
  const display = useMemo(() => ({ zone, theme, choose }), [zone, theme]);
  return <DisplayContext value={display}>{children}</DisplayContext>;
}

/** Overrides the appearance for a subtree. */
export function DisplayOverride({ display, children }: { display: Appearance; children: ReactNode }) {
  return <DisplayContext value={{ ...display, choose() {} }}>{children}</DisplayContext>;
}

export const useDisplay = (): Display => use(DisplayContext);

export const useZone = (): Zone => useDisplay().zone;
