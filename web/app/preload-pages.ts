import { type RouteObject, matchRoutes } from 'react-router';
import type { Live } from '../core/api/live.ts';
import { BASE_PATH } from '../core/url/base-path.ts';

/** Loads the code of a page when the user points at or focuses a link to it. */
export function preloadPagesOnIntent(routes: RouteObject[], live: Live): void {
  const preload = ({ target }: Event): void => {
    const link = target instanceof Element ? target.closest('a') : null;
    // Browsers cache a failed import, so an attempt during an outage would break the link afterward.
    if (link?.origin !== location.origin || live.connection().state !== 'live') return;
    for (const { route } of matchRoutes(routes, link.pathname, BASE_PATH) ?? []) {
      // The router reports a failure if the user follows the link.
      if (typeof route.lazy === 'function') route.lazy().catch(() => {});
    }
  };
  for (const type of ['pointerover', 'focusin']) document.addEventListener(type, preload);
}
