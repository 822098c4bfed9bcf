import { useState } from 'react';

/** Throttles a frequently changing value to at most one update per `intervalMs`. */
export function useThrottledValue<T>(value: T, nowMs: number, intervalMs: number): T {
  const [current, setCurrent] = useState({ value, atMs: nowMs });
  // `Math.abs` prevents a clock that was set backwards from delaying the update.
  if (current.value === value || Math.abs(nowMs - current.atMs) < intervalMs) return current.value;
  setCurrent({ value, atMs: nowMs });
  return value;
}
