/** Counts the restarts that instances perform without a request. */
import { MINUTE_MS } from '../../domain/time.ts';

/** This many restarts within `LOOP_WINDOW_MS` are a loop. It ends after the same time without a restart. */
const LOOP_RESTARTS = 3;
const LOOP_WINDOW_MS = 5 * MINUTE_MS;
/** A reboot from inside can send `instance-started` and then `instance-restarted`. */
const SAME_RESTART_MS = 5000;

export type RestartCounter = {
  /**
   * Counts a restart. Returns the recent restart times, oldest first, or null if the restart has been counted
   * already.
   */
  add(id: string, event: 'started' | 'restarted', nowMs: number): readonly number[] | null;
  /** Continues a loop that was detected before polling started. */
  resume(id: string, nowMs: number): void;
  has(id: string): boolean;
  delete(id: string): void;
  expire(nowMs: number): void;
};

export const isLoop = (restartTimes: readonly number[]): boolean => restartTimes.length >= LOOP_RESTARTS;

export function createRestartCounter(): RestartCounter {
  const entries = new Map<string, { times: number[]; lastMs: number; lastEvent: string }>();
  return {
    add(id, event, nowMs) {
      const { times = [], lastMs = 0, lastEvent = '' } = entries.get(id) ?? {};
      const isCounted = event === 'restarted' && lastEvent === 'started' && nowMs - lastMs < SAME_RESTART_MS;
      const recent = times.filter((atMs) => nowMs - atMs < LOOP_WINDOW_MS);
      const next = (isCounted ? recent : [...recent, nowMs]).slice(-LOOP_RESTARTS);
      entries.set(id, { times: next, lastMs: nowMs, lastEvent: event });
      return isCounted ? null : next;
    },
    resume: (id, nowMs) => void entries.set(id, { times: [], lastMs: nowMs, lastEvent: '' }),
    has: (id) => entries.has(id),
    delete: (id) => void entries.delete(id),
    expire(nowMs) {
      for (const [id, { lastMs }] of entries) if (nowMs - lastMs >= LOOP_WINDOW_MS) entries.delete(id);
    },
  };
}
