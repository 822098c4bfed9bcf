/**
 * The user's time zone and theme. They are stored in the browser, so shared links do not carry them. Older
 * links that do include them affect only the current tab.
 */
import { type ReactNode, createContext, use, useMemo, useSyncExternalStore } from 'react';
import { type Zone, toZone } from '../lib/instant.ts';
import { type Param, withParam } from './param.ts';
import { ROOT, pagePath } from './root.ts';

export type Theme = 'system' | 'light' | 'dark';
export type Appearance = { zone: Zone; theme: Theme };

export const THEMES: readonly Theme[] = ['system', 'light', 'dark'];
/** The zones that are offered without searching. */
export const ZONES: readonly Zone[] = ['utc', 'local'];

const USUAL: Appearance = { zone: 'utc', theme: 'system' };

/** Missing or invalid values are taken from `fallback`. */
export function parseDisplay(params: URLSearchParams, otherwise = USUAL): Appearance {
  const theme = params.get('theme');
  return {
    zone: toZone(params.get('zone') ?? '') ?? otherwise.zone,
    theme: THEMES.find((known) => known === theme) ?? otherwise.theme,
  };
}

/** Returns a copy of `params` with the zone and theme replaced. Default values are omitted. */
export const withDisplay = (params: URLSearchParams, display: Appearance): URLSearchParams =>
  withParam(params, DISPLAY, display);

const DISPLAY: Param<Appearance> = {
  read: parseDisplay,
  write: ({ zone, theme }) => ({
    zone: zone === USUAL.zone ? '' : zone,
    theme: theme === USUAL.theme ? '' : theme,
  }),
};

const KEPT_AS = 'rollcall appearance';

/** Reads this tab's preferences, falling back to the ones last saved by any tab. */
function readKept(): Appearance {
  try {
    return parseDisplay(new URLSearchParams(sessionStorage[KEPT_AS] ?? localStorage[KEPT_AS]));
  } catch {
    return USUAL;
  }
}

function keep(display: Appearance, inAllTabs: boolean): void {
  try {
    const text = String(new URLSearchParams(display));
    sessionStorage[KEPT_AS] = text;
    if (!inAllTabs) return;
    localStorage[KEPT_AS] = text;
    tellProxy();
  } catch {
    // If storage is unavailable, the preference still applies to the current page.
  }
}

/**
 * Writes the saved appearance to a cookie for server-side rendering. Deletes the cookie if the defaults
 * apply.
 */
export function tellProxy(): void {
  try {
    const params = withDisplay(
      new URLSearchParams(),
      parseDisplay(new URLSearchParams(localStorage[KEPT_AS])),
    );
    const forS = params.size === 0 ? 0 : 31_536_000;
    params.set('here', new Intl.DateTimeFormat().resolvedOptions().timeZone);
    document.cookie = `rollcall-appearance=${params}; path=${ROOT || '/'}; samesite=strict; max-age=${forS}`;
  } catch {
    // Without the cookie, the server renders the defaults and the client corrects them.
  }
}

/**
 * Moves the zone and theme of an older link from the URL to this tab's storage. Wall URLs are left unchanged.
 */
export function takeAskedDisplay(): void {
  const url = new URL(location.href);
  if (!/[?&](zone|theme)=/.test(url.search) || /^(\/help)?\/wall/.test(pagePath())) return;
  keep(parseDisplay(url.searchParams, readKept()), false);
  url.search = String(withDisplay(url.searchParams, USUAL));
  history.replaceState(null, '', url);
}

type Display = Appearance & {
  /** Applies the change to all pages and saves it for future visits. */
  choose(change: Partial<Appearance>): void;
};

const DisplayContext = createContext<Display>({ ...USUAL, choose() {} });

/** Null until first read from storage. */
let chosen: Appearance | null = null;
const getChosen = (): Appearance => (chosen ??= readKept());
const listeners = new Set<() => void>();

function choose(change: Partial<Appearance>): void {
  chosen = { ...getChosen(), ...change };
  keep(chosen, true);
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
  const { zone, theme } = useSyncExternalStore(subscribe, getChosen, () => rendered);
  const display = useMemo(() => ({ zone, theme, choose }), [zone, theme]);
  return <DisplayContext value={display}>{children}</DisplayContext>;
}

/** Overrides the appearance for a subtree. */
export function OtherDisplay({ display, children }: { display: Appearance; children: ReactNode }) {
  return <DisplayContext value={{ ...display, choose() {} }}>{children}</DisplayContext>;
}

export const useDisplay = (): Display => use(DisplayContext);

export const useZone = (): Zone => useDisplay().zone;
