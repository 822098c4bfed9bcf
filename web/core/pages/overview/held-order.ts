/** Keeps a live list from reordering while the user is aiming at it. */

import { useState } from 'react';

/**
 * While `isHeld`, every key that was shown keeps its place, and new ones go to the end. `choices` are the user's
 * own, such as the sort order, so a change to them applies at once.
 */
export function useHeldOrder(
  keys: readonly string[],
  isHeld: boolean,
  choices: unknown = null,
): readonly string[] {
  const view = JSON.stringify(choices);
  const [shown, setShown] = useState({ keys, view });
  const next = isHeld && view === shown.view ? [...new Set([...shown.keys, ...keys])] : keys;
  if (view !== shown.view || next.join('\n') !== shown.keys.join('\n')) setShown({ keys: next, view });
  return next;
}
