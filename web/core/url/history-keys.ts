/**
 * Gives a key to each history entry that the browser creates, by a page load or a change of the fragment. The
 * router stores scroll positions by key and calls all of these entries `default`, so they would share one
 * position. Must run before the router is created, because the router reads the key in its own listener.
 */
export function keyHistoryEntries(): void {
  keyCurrentEntry();
  addEventListener('popstate', keyCurrentEntry);
}

/** An entry keeps its key, so that a reload or the Back button restores its position. */
function keyCurrentEntry(): void {
  const state: { key?: string } | null = history.state;
  if (state?.key === undefined)
    history.replaceState({ ...state, key: Math.random().toString(36).slice(2) }, '');
}
