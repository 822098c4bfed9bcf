/**
 * Estimates the proxy's clock. All timestamps in responses come from that clock, so ages must not be computed
 * with the browser's.
 */

/** The monotonic clock pauses while the machine sleeps. The wall clock can be adjusted. */
export type ClockReading = { monotonicMs: number; wallMs: number };

/** A timestamp from the proxy, and the browser's clocks when it arrived. */
export type SyncPoint = { proxyMs: number; reading: ClockReading };

/**
 * Estimates the proxy's time at `reading`. Uses the browser clock that advanced further, so data may look too
 * old after a clock change but never too fresh after a sleep.
 */
export function estimateMs({ proxyMs, reading: then }: SyncPoint, reading: ClockReading): number {
  const elapsedMs = Math.max(reading.monotonicMs - then.monotonicMs, reading.wallMs - then.wallMs, 0);
  return Math.round(proxyMs + elapsedMs);
}

export type ProxyClock = {
  /**
   * Synchronizes with a timestamp from the proxy. It can have been delayed for any time, so it never sets the
   * clock back. Only the first call does, and notifies listeners immediately, because the browser's clock may
   * have been wrong.
   */
  sync(proxyMs: number): void;
  /**
   * Call it when sending a request, and pass the timestamp of the response to the returned function. That
   * timestamp is no older than the request, so it can prove that this clock is ahead, and set it back.
   */
  startRoundTrip(): (proxyMs: number) => void;
  /** The proxy's current time in Unix milliseconds. Uses the browser's wall clock until the first `sync`. */
  nowMs(): number;
  /** The proxy's time at the last tick. It is stable until the next tick. */
  tickMs(): number;
  /**
   * Updates the time immediately. Use it when the timer is late, for example after the computer was asleep.
   */
  tick(): void;
  /** Calls `listener` once per second. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
};

const TICK_MS = 1000;

/** A wall clock that was set back since the sync point would hide a sleep of the same length. */
const wasSetBack = (then: ClockReading, now: ClockReading): boolean =>
  now.monotonicMs - then.monotonicMs - (now.wallMs - then.wallMs) > TICK_MS;

/** Creates the page's shared clock. Its single timer is aligned to whole seconds of the proxy's time. */
export function createProxyClock(read: () => ClockReading): ProxyClock {
  let syncPoint: SyncPoint | null = null;
  const listeners = new Set<() => void>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const nowMs = (): number => {
    const reading = read();
    return syncPoint === null ? Math.round(reading.wallMs) : estimateMs(syncPoint, reading);
  };
  let tickMs = nowMs();

  const tick = (): void => {
    clearTimeout(timer);
    timer = undefined;
    tickMs = nowMs();
    for (const listener of listeners) listener();
    if (listeners.size > 0) timer = setTimeout(tick, TICK_MS - (tickMs % TICK_MS));
  };

  /** Skips the initial tick if the second has not changed, to avoid a redundant render. */
  const startTimer = (): void => {
    const now = nowMs();
    if (Math.floor(now / TICK_MS) !== Math.floor(tickMs / TICK_MS)) tick();
    else timer = setTimeout(tick, TICK_MS - (now % TICK_MS));
  };

  return {
    sync(proxyMs) {
      const [before, reading] = [syncPoint, read()];
      const estimatedMs = before === null ? proxyMs : estimateMs(before, reading);
      // Renewing the sync point for every late timestamp would add up rounding errors.
      if (before === null || proxyMs >= estimatedMs || wasSetBack(before.reading, reading))
        syncPoint = { proxyMs: Math.max(proxyMs, estimatedMs), reading };
      if (before === null) tick();
    },
    startRoundTrip() {
      const sent = read();
      return (proxyMs) => {
        const reading = read();
        const latestMs = estimateMs({ proxyMs, reading: sent }, reading);
        if (nowMs() <= latestMs) return;
        syncPoint = { proxyMs: latestMs, reading };
        if (tickMs > latestMs) tick();
      };
    },
    nowMs,
    tickMs: () => tickMs,
    tick,
    subscribe(listener) {
      listeners.add(listener);
      if (timer === undefined) startTimer();
      return () => {
        listeners.delete(listener);
        if (listeners.size > 0) return;
        clearTimeout(timer);
        timer = undefined;
      };
    },
  };
}
