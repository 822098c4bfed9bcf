/** Stores the wall URL being edited in the `?link=` parameter of the setup page. */

import {
  type SettingProblem,
  type WallSettings,
  parseWallSettings,
  wallParams,
} from '#web/core/url/wall-settings.ts';
import { urlOf } from '#web/lib/url.ts';

/** A null `cluster` means all clusters. */
export type WallChoice = { cluster: string | null; settings: WallSettings };

/** Returns the wall's path, with its non-default settings in the query. */
export function wallPath({ cluster, settings }: WallChoice): string {
  return urlOf(cluster === null ? '/wall' : `/wall/${encodeURIComponent(cluster)}`, wallParams(settings));
}

/** Parses `?link=`. A value that is not a wall path selects all clusters. */
export function parseWallLink(params: URLSearchParams): WallChoice & { problems: SettingProblem[] } {
  const url = URL.parse(params.get('link') ?? '/wall', 'http://wall.invalid');
  const [, cluster = null] = /^\/wall(?:\/([^/]+))?\/?$/.exec(url?.pathname ?? '') ?? [];
  return { cluster: decoded(cluster), ...parseWallSettings(url?.searchParams ?? new URLSearchParams()) };
}

/** Returns a copy of `params` with `link` replaced, or removed for the default wall. */
export function withWallLink(params: URLSearchParams, choice: WallChoice): URLSearchParams {
  const next = new URLSearchParams(params);
  const path = wallPath(choice);
  if (path === '/wall') next.delete('link');
  else next.set('link', path);
  return next;
}

function decoded(segment: string | null): string | null {
  if (segment === null) return null;
  try {
    return decodeURIComponent(segment);
  } catch {
    return null;
  }
}
