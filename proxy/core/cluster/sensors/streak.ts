/** Consecutive observations with the same result. */
export type Streak = { isBad: boolean; fromMs: number; toMs: number };

/** A gap in the observations, or a clock that was set backwards, starts a new streak. */
export function extendStreak(
  last: Streak | undefined,
  isBad: boolean,
  nowMs: number,
  maxGapMs: number,
): Streak {
  const continues = last?.isBad === isBad && nowMs >= last.toMs && nowMs - last.toMs <= maxGapMs;
  return { isBad, fromMs: continues ? last.fromMs : nowMs, toMs: nowMs };
}

export const hasLasted = ({ fromMs, toMs }: Streak, ms: number): boolean => toMs - fromMs >= ms;
