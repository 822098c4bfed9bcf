/**
 * Monitors the wall from outside React. Shows an overlay if the dashboard stops rendering or keeps presenting
 * stale data as live. If scripts stop entirely, a delayed CSS animation shows the overlay. Each heartbeat
 * restarts that delay.
 */

/** Describes one render of a dashboard. Timestamps use the proxy's clock. */
export type WallHeartbeat = {
  cluster: string;
  observedAtMs: number;
  /** Whether the dashboard presents the data as live. */
  fresh: boolean;
  staleAfterMs: number;
  /** `observedAtMs`, formatted in advance so that the overlay can show it after scripts stop. */
  since: string;
};

export type Watchdog = {
  /** Call this on the animation frame after a dashboard renders. */
  heartbeat(heartbeat: WallHeartbeat): void;
};

/**
 * Extra time added to the staleness limit (three poll intervals), so that an update that arrives on time
 * never triggers the overlay.
 */
const SLACK_MS = 1000;
const CHECK_INTERVAL_MS = 500;
/** If the overlay stays up for this long, reload the page to try to recover. */
const RECOVER_AFTER_MS = 15_000;

/**
 * A cluster's latest data timestamp, and when that data was first rendered according to the watchdog's clock.
 */
type LatestData = { observedAtMs: number; newAtMs: number };

/** Times of the last heartbeat and of each cluster's last new data, on the watchdog's clock. */
export type WatchdogState = {
  staleAfterMs: number;
  drawnAtMs: number;
  fresh: boolean;
  /** When the most recently rendered cluster last had new data. */
  newAtMs: number;
  /**
   * Tracked per cluster, so that rotating back to a cluster with unchanged data does not count as an update.
   */
  newest: ReadonlyMap<string, LatestData>;
};

export function applyHeartbeat(
  before: WatchdogState | null,
  { cluster, observedAtMs, fresh, staleAfterMs }: WallHeartbeat,
  atMs: number,
): WatchdogState {
  const previous = before?.newest.get(cluster);
  const newAtMs = previous?.observedAtMs === observedAtMs ? previous.newAtMs : atMs;
  const newest = new Map(before?.newest).set(cluster, { observedAtMs, newAtMs });
  return { staleAfterMs, drawnAtMs: atMs, fresh, newAtMs, newest };
}

/** Whether rendering has stopped, or data presented as live has not changed for too long. */
export function isStalled({ staleAfterMs, drawnAtMs, newAtMs, fresh }: WatchdogState, atMs: number): boolean {
  return atMs - drawnAtMs > staleAfterMs + SLACK_MS || (fresh && atMs - newAtMs > staleAfterMs + SLACK_MS);
}

type WatchdogDeps = {
  /** Milliseconds on a clock that advances during sleep and never goes backward. */
  now(): number;
  /** Returns false after the user navigates away from the wall. */
  isWall(): boolean;
  /** Browsers do not render hidden tabs. */
  isVisible(): boolean;
  /** Called when the overlay has been up for `RECOVER_AFTER_MS`. */
  recover(): void;
};

/** The watchdog starts on the first heartbeat and stops when the user leaves the wall. */
export function createWatchdog({ now, isWall, isVisible, recover }: WatchdogDeps): Watchdog {
  let state: WatchdogState | null = null;
  let overlay: HTMLElement | null = null;
  let since: HTMLElement | null = null;
  let timer: ReturnType<typeof setInterval> | undefined;
  let coveredAtMs: number | null = null;

  const stop = (): void => {
    clearInterval(timer);
    overlay?.remove();
    state = null;
    overlay = null;
    coveredAtMs = null;
  };

  const check = (): void => {
    if (!isWall()) return stop();
    if (state === null || overlay === null) return;
    const atMs = now();
    if (!isStalled(state, atMs)) {
      coveredAtMs = null;
      delete overlay.dataset['covers'];
      overlay.setAttribute('aria-hidden', 'true');
      return;
    }
    coveredAtMs ??= atMs;
    overlay.dataset['covers'] = '';
    // Expose the alert to screen readers only while it is visible.
    overlay.removeAttribute('aria-hidden');
    // Background tabs do not render, so they must not trigger a reload.
    if (!isVisible()) coveredAtMs = atMs;
    if (atMs - coveredAtMs < RECOVER_AFTER_MS) return;
    coveredAtMs = atMs;
    recover();
  };

  const start = (): void => {
    overlay = document.createElement('div');
    overlay.dataset['watchdog'] = '';
    overlay.className = 'wall-watchdog wall-hatched';
    overlay.setAttribute('role', 'alert');
    overlay.setAttribute('aria-hidden', 'true');
    const note = overlay.appendChild(document.createElement('p'));
    note.append('No fresh data since ');
    since = note.appendChild(document.createElement('strong'));
    const small = note.appendChild(document.createElement('small'));
    small.append('This screen has stopped updating.');
    document.body.append(overlay);
    timer = setInterval(check, CHECK_INTERVAL_MS);
  };

  return {
    heartbeat(heartbeat) {
      if (!isWall()) return;
      if (overlay === null) start();
      if (overlay === null || since === null) return;
      state = applyHeartbeat(state, heartbeat, now());
      since.textContent = heartbeat.since;
      // The animation shows the overlay after this delay. Alternating its name restarts it without replacing
      // the element.
      overlay.style.animationDelay = `${heartbeat.staleAfterMs + SLACK_MS}ms`;
      if (isStalled(state, now())) return;
      overlay.style.animationName =
        overlay.style.animationName === 'wall-frozen' ? 'wall-frozen-again' : 'wall-frozen';
    },
  };
}
