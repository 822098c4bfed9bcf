import { useState } from 'react';

/** Throttles a frequently changing value to at most one update per `intervalMs`. */
export function useSeldom<T extends string | number>(value: T, nowMs: number, everyMs: number): T {
  const [taken, take] = useState({ value, atMs: nowMs });
  // `Math.abs` prevents a clock that was set backwards from delaying the update.
  if (taken.value === value || Math.abs(nowMs - taken.atMs) < everyMs) return taken.value;
  take({ value, atMs: nowMs });
  return value;
}
