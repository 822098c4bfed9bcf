/**
 * Monitors the wall from outside React. Shows an overlay if the dashboard stops rendering or keeps presenting
 * stale data as live. If scripts stop entirely, a delayed CSS animation shows the overlay. Each heartbeat
 * restarts that delay.
 */

/** Describes one render of a dashboard. Timestamps use the proxy's clock. */
export type Drawn = {
  cluster: string;
  observedAtMs: number;
  /** Whether the dashboard presents the data as live. */
  fresh: boolean;
  limitMs: number;
  /** `observedAtMs`, formatted in advance so that the overlay can show it after scripts stop. */
  since: string;
};

export type Watchdog = {
  /** Call this on the animation frame after a dashboard renders. */
  drawn(what: Drawn): void;
};

/**
 * Added to the staleness limit (three poll intervals), so that an on-time frame never triggers the overlay.
 */
const SLACK_MS = 1000;
const LOOK_EVERY_MS = 500;
/** If the overlay stays up for this long, reload the page to try to recover. */
const RECOVER_AFTER_MS = 15_000;

/**
 * A cluster's latest data timestamp, and when that data was first rendered according to the watchdog's clock.
 */
type Newest = { observedAtMs: number; newAtMs: number };

/** Times of the last heartbeat and of each cluster's last new data, on the watchdog's clock. */
export type Watched = {
  limitMs: number;
  drawnAtMs: number;
  fresh: boolean;
  /** When the most recently rendered cluster last had new data. */
  newAtMs: number;
  /**
   * Tracked per cluster, so that rotating back to a cluster with unchanged data does not count as an update.
   */
  newest: ReadonlyMap<string, Newest>;
};

export function afterDrawing(
  before: Watched | null,
  { cluster, observedAtMs, fresh, limitMs }: Drawn,
  atMs: number,
): Watched {
  const known = before?.newest.get(cluster);
  const newAtMs = known?.observedAtMs === observedAtMs ? known.newAtMs : atMs;
  const newest = new Map(before?.newest).set(cluster, { observedAtMs, newAtMs });
  return { limitMs, drawnAtMs: atMs, fresh, newAtMs, newest };
}

/** Whether rendering has stopped, or data presented as live has not changed for too long. */
export function isBroken({ limitMs, drawnAtMs, newAtMs, fresh }: Watched, atMs: number): boolean {
  return atMs - drawnAtMs > limitMs + SLACK_MS || (fresh && atMs - newAtMs > limitMs + SLACK_MS);
}

type WatchdogDeps = {
  /** Milliseconds on a clock that advances during sleep and never goes backward. */
  now(): number;
  /** Returns false after the user navigates away from the wall. */
  isWall(): boolean;
  /** Browsers do not render hidden tabs. */
  isInSight(): boolean;
  /** Called when the overlay has been up for `RECOVER_AFTER_MS`. */
  recover(): void;
};

/** The watchdog starts on the first heartbeat and stops when the user leaves the wall. */
export function createWatchdog({ now, isWall, isInSight, recover }: WatchdogDeps): Watchdog {
  let watched: Watched | null = null;
  let cover: HTMLElement | null = null;
  let since: HTMLElement | null = null;
  let timer: ReturnType<typeof setInterval> | undefined;
  let coveredAtMs: number | null = null;

  const end = (): void => {
    clearInterval(timer);
    cover?.remove();
    watched = null;
    cover = null;
    coveredAtMs = null;
  };

  const look = (): void => {
    if (!isWall()) return end();
    if (watched === null || cover === null) return;
    const atMs = now();
    if (!isBroken(watched, atMs)) {
      coveredAtMs = null;
      delete cover.dataset['covers'];
      cover.setAttribute('aria-hidden', 'true');
      return;
    }
    coveredAtMs ??= atMs;
    cover.dataset['covers'] = '';
    // Expose the alert to screen readers only while it is visible.
    cover.removeAttribute('aria-hidden');
    // Background tabs do not render, so they must not trigger a reload.
    if (!isInSight()) coveredAtMs = atMs;
    if (atMs - coveredAtMs < RECOVER_AFTER_MS) return;
    coveredAtMs = atMs;
    recover();
  };

  const begin = (): void => {
    cover = document.createElement('div');
    cover.dataset['watchdog'] = '';
    cover.className = 'wall-watchdog wall-hatched';
    cover.setAttribute('role', 'alert');
    cover.setAttribute('aria-hidden', 'true');
    const note = cover.appendChild(document.createElement('p'));
    note.append('No fresh data since ');
    since = note.appendChild(document.createElement('strong'));
    const small = note.appendChild(document.createElement('small'));
    small.append('This screen has stopped updating.');
    document.body.append(cover);
    timer = setInterval(look, LOOK_EVERY_MS);
  };

  return {
    drawn(what) {
      if (!isWall()) return;
      if (cover === null) begin();
      if (cover === null || since === null) return;
      watched = afterDrawing(watched, what, now());
      since.textContent = what.since;
      // The animation shows the overlay after this delay. Alternating its name restarts it without replacing
      // the element.
      cover.style.animationDelay = `${what.limitMs + SLACK_MS}ms`;
      if (isBroken(watched, now())) return;
      cover.style.animationName =
        cover.style.animationName === 'wall-frozen' ? 'wall-frozen-again' : 'wall-frozen';
    },
  };
}
