/** Drafts are kept in `sessionStorage`, which outlasts a login session. This module ends them with the session. */

import type { SessionViewer } from '~wire/session.ts';

const DRAFT_PREFIX = 'rollcall draft ';
const AUTHOR_KEY = 'rollcall author';

export const draftKey = (name: string): string => DRAFT_PREFIX + name;

/** Returns whether there were any. */
export function discardDrafts(): boolean {
  try {
    const keys = Object.keys(sessionStorage).filter((key) => key.startsWith(DRAFT_PREFIX));
    for (const key of keys) sessionStorage.removeItem(key);
    return keys.length > 0;
  } catch {
    // Storage is unavailable, so it has no drafts.
    return false;
  }
}

/**
 * The user can change without this tab seeing a logout: behind a reverse proxy that logs users in, or while the tab
 * shows another site. Returns whether the previous user had drafts.
 */
export function discardDraftsOfOthers({ by, name }: SessionViewer): boolean {
  const author = `${by} ${name}`;
  try {
    const previous = sessionStorage.getItem(AUTHOR_KEY);
    if (previous === author) return false;
    const hadDrafts = previous !== null && discardDrafts();
    // A display writes no drafts, and leaves nothing in the browser.
    if (by === 'display') sessionStorage.removeItem(AUTHOR_KEY);
    else sessionStorage.setItem(AUTHOR_KEY, author);
    return hadDrafts;
  } catch {
    return false;
  }
}
