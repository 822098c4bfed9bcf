/** Schedules rollups and the deletion of expired data in small steps. */

import { CLOCK_JUMP_MS, monotonicMs } from '#core/util/monotonic-clock.ts';
import type { HistoryStore, Retention, StoreFailure } from '../store.ts';

const INTERVAL_MS = 60_000;
/** Pausing between maintenance steps lets other reads and writes run. */
const PAUSE_MS = 50;
/**
 * Data expires only after the clock has run this long without a jump, because a clock that is ahead would
 * expire the whole history. Retention is measured in days, so the delay is harmless.
 */
const TRUSTED_AFTER_MS = 60 * 60_000;

export type UpkeepClock = {
  now(): number;
  /** A monotonic clock. */
  monotonicMs?(): number;
};

/**
 * Returns a function that stops the schedule. A failed step is retried after a minute. `onFailure` is not called again
 * for the same kind of failure until the work has been completed.
 */
export function startUpkeep(
  store: Pick<HistoryStore, 'upkeep'>,
  retention: Retention,
  clock: UpkeepClock,
  onFailure: (failure: StoreFailure) => void,
): () => void {
  const isTrusted = createClockCheck(clock);
  let timer: NodeJS.Timeout | undefined;
  let stopped = false;
  let reported: StoreFailure | null = null;
  const step = async (): Promise<void> => {
    const nowMs = clock.now();
    const more = await store.upkeep(isTrusted() ? retention : withoutExpiry(retention, nowMs), nowMs);
    if (more.ok && !more.value) reported = null;
    if (!more.ok && !stopped && more.error.kind !== reported?.kind) {
      reported = more.error;
      onFailure(reported);
    }
    schedule(more.ok && more.value ? PAUSE_MS : INTERVAL_MS);
  };
  const schedule = (ms: number): void => {
    if (!stopped) timer = setTimeout(() => void step(), ms);
  };
  schedule(INTERVAL_MS);
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}

/** Returns a function that checks whether the clock has run long enough without a jump. */
function createClockCheck({ now, monotonicMs: monotonic = monotonicMs }: UpkeepClock): () => boolean {
  let startedAtMs = now() - monotonic();
  let stableSinceMs = monotonic();
  return () => {
    const [previousMs, currentMs] = [startedAtMs, now() - monotonic()];
    startedAtMs = currentMs;
    if (Math.abs(currentMs - previousMs) >= CLOCK_JUMP_MS) stableSinceMs = monotonic();
    return monotonic() - stableSinceMs >= TRUSTED_AFTER_MS;
  };
}

/** Disables expiry by age. The size limit still applies. */
const withoutExpiry = ({ maxBytes }: Retention, nowMs: number): Retention => ({
  changesMs: nowMs,
  rawMs: nowMs,
  minuteMs: nowMs,
  quarterMs: nowMs,
  maxBytes,
});
