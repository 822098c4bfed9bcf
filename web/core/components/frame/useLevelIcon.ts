import { use, useEffect } from 'react';
import { type Look, toneOf } from '~domain/verdict/look.ts';
import type { Level } from '~wire/verdict.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import critical from '#web/ui/mark-critical.svg';
import degraded from '#web/ui/mark-degraded.svg';
import unknown from '#web/ui/mark-unknown.svg';
import ok from '#web/ui/mark.svg';
import { TitleContext, usePageTitle } from '#web/ui/usePageTitle.ts';

const ICONS: Readonly<Record<Level, string>> = { ok, degraded, critical, unknown };

/**
 * Loads the favicons into the browser cache, because the "unknown" icon is needed when the proxy is
 * unreachable.
 */
export function preloadIcons(): void {
  // If this fails, the browser requests the icon again when it is shown.
  for (const icon of Object.values(ICONS)) fetch(icon).catch(() => {});
}

type IconSource = 'page' | 'header';

const looks = new Map<IconSource, Look>();

/** Shows the status in the favicon, with a distinct shape for each level. The header's applies if the page has none. */
export function useLevelIcon(look: Look, source: IconSource = 'page'): void {
  const hasWindow = use(TitleContext) !== null;
  useEffect(() => {
    const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]');
    if (icon === null || !hasWindow) return undefined;
    const draw = (): void => {
      icon.href = ICONS[toneOf(looks.get('page') ?? looks.get('header') ?? 'ok')];
    };
    looks.set(source, look);
    draw();
    return () => {
      looks.delete(source);
      draw();
    };
  }, [look, source, hasWindow]);
}

/** Shows the status in the document title and the favicon. */
export function useLevelTitle(look: Look, ...parts: readonly string[]): void {
  const { glyph, label } = LEVEL_STYLES[look];
  usePageTitle(`${glyph} ${label}`, ...parts);
  useLevelIcon(look);
}
