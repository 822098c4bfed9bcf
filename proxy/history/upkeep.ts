/** Schedules rollups and the deletion of expired data in small steps. */
import { LEAP_MS, steadyMs } from '../steady-clock.ts';
import type { HistoryStore, Retention } from './store.ts';

const EVERY_MS = 60_000;
/** A pause between steps lets reads and writes through. */
const PAUSE_MS = 50;
/**
 * Data expires only after the clock has run this long without a jump, because a clock that is ahead would
 * expire the whole history. Retention is measured in days, so the delay is harmless.
 */
const TRUSTED_AFTER_MS = 60 * 60_000;

export type UpkeepClock = {
  now(): number;
  /** A monotonic clock. */
  steadyMs?(): number;
};

/** Returns a function that stops the schedule. A failed step is retried after a minute. */
export function startUpkeep(
  store: Pick<HistoryStore, 'upkeep'>,
  retention: Retention,
  clock: UpkeepClock,
): () => void {
  const isTrusted = trustIn(clock);
  let timer: NodeJS.Timeout | undefined;
  let stopped = false;
  const piece = async (): Promise<void> => {
    const nowMs = clock.now();
    const more = await store.upkeep(isTrusted() ? retention : keepingAll(retention, nowMs), nowMs);
    schedule(more.ok && more.value ? PAUSE_MS : EVERY_MS);
  };
  const schedule = (ms: number): void => {
    if (!stopped) timer = setTimeout(() => void piece(), ms);
  };
  schedule(EVERY_MS);
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}

/** Returns a function that checks whether the clock has run long enough without a jump. */
function trustIn({ now, steadyMs: steady = steadyMs }: UpkeepClock): () => boolean {
  let startedAtMs = now() - steady();
  let evenSinceMs = steady();
  return () => {
    const [wasMs, isMs] = [startedAtMs, now() - steady()];
    startedAtMs = isMs;
    if (Math.abs(isMs - wasMs) >= LEAP_MS) evenSinceMs = steady();
    return steady() - evenSinceMs >= TRUSTED_AFTER_MS;
  };
}

/** Disables expiry by age. The size limit still applies. */
const keepingAll = ({ maxBytes }: Retention, nowMs: number): Retention => ({
  changesMs: nowMs,
  rawMs: nowMs,
  minuteMs: nowMs,
  quarterMs: nowMs,
  maxBytes,
});
