import { use, useEffect } from 'react';
import type { Level } from '~wire/verdict.ts';
import { LEVEL_STYLES } from '../../../lib/status/levels.ts';
import critical from '../../../ui/mark-critical.svg';
import degraded from '../../../ui/mark-degraded.svg';
import unknown from '../../../ui/mark-unknown.svg';
import ok from '../../../ui/mark.svg';
import { TitleContext, usePageTitle } from '../../../ui/usePageTitle.ts';

const ICONS: Readonly<Record<Level, string>> = { ok, degraded, critical, unknown };

/**
 * Loads the favicons into the browser cache, because the "unknown" icon is needed when the proxy is
 * unreachable.
 */
export function preloadIcons(): void {
  // If this fails, the browser requests the icon again when it is shown.
  for (const icon of Object.values(ICONS)) fetch(icon).catch(() => {});
}

/** Shows the status level in the favicon, with a distinct shape for each level. */
export function useLevelIcon(level: Level): void {
  const hasWindow = use(TitleContext) !== null;
  useEffect(() => {
    const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]');
    if (icon === null || !hasWindow) return undefined;
    icon.href = ICONS[level];
    return () => {
      icon.href = ok;
    };
  }, [level, hasWindow]);
}

/** Shows the status level in the document title and the favicon. */
export function useLevelTitle(level: Level, ...parts: readonly string[]): void {
  const { glyph, label } = LEVEL_STYLES[level];
  usePageTitle(`${glyph} ${label}`, ...parts);
  useLevelIcon(level);
}
