/** Reloads the page when the proxy serves a new build, unless a component has deferred the reload. */

export type Updates = {
  /** Reports that a new build is available. */
  markAvailable(): void;
  /** Defers the reload until `apply` or the returned function is called. */
  hold(): () => void;
  /** When the pending update was detected, or null if there is none. */
  waitingSinceMs(): number | null;
  apply(): void;
};

export function createUpdates(reload: () => void, now: () => number): Updates {
  let holders = 0;
  let sinceMs: number | null = null;
  const apply = (): void => {
    sinceMs = null;
    reload();
  };
  return {
    markAvailable() {
      sinceMs ??= now();
      if (holders === 0) apply();
    },
    hold() {
      holders += 1;
      let held = true;
      return () => {
        if (!held) return;
        held = false;
        holders -= 1;
        if (holders === 0 && sinceMs !== null) apply();
      };
    },
    waitingSinceMs: () => sinceMs,
    apply,
  };
}
