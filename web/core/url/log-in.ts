import { safeRedirectPath } from '~domain/access/login-redirect.ts';
import { urlOf } from '#web/lib/url.ts';

export const LOG_IN_PATH = '/login';

/** `from` is the path and query to return to after login. */
export const logInPath = (from: string): string => urlOf(LOG_IN_PATH, { next: from });

/**
 * Returns the path and query to open after login. Falls back to the home page if `next` is missing or points
 * to another site.
 */
export const nextOf = (params: URLSearchParams): string => safeRedirectPath(params.get('next'));
