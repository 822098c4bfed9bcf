/**
 * Delays writes after the clock was set back, because they would land inside the existing history and change
 * it. If the clock soon returns, the delayed entries are moved to the end of the history. Otherwise the new
 * time is assumed to be correct, and they are written unchanged.
 */
import type { Journal, JournalEntries } from './journal.ts';

const HOLD_MS = 60_000;
/** Smaller steps back are within the precision of polling. */
const MIN_STEP_BACK_MS = 1000;

export type ClockHold = Pick<Journal, 'add'> & {
  /** Returns true if the clock is back at the end of the history at this time. */
  returnsAt(atMs: number): boolean;
  /** Writes the delayed entries unchanged. */
  release(): void;
};

type Addition = { atMs: number; entries: Partial<JournalEntries> };

/** `onRelease` receives the time of each entry that is written unchanged. */
export function createClockHold(journal: Pick<Journal, 'add'>, onRelease: (atMs: number) => void): ClockHold {
  let lastMs: number | null = null;
  /** The longest range that the clock has skipped. A return into it overwrites nothing. */
  let skipped = { fromMs: 0, toMs: 0 };
  /** `endMs` is the end of the history before the clock was set back. */
  let held: { endMs: number; untilMs: number; additions: Addition[] } | null = null;

  const release = (): void => {
    for (const { atMs, entries } of held?.additions ?? []) {
      journal.add(atMs, entries);
      onRelease(atMs);
    }
    held = null;
  };
  const observe = (fromMs: number, toMs: number): void => {
    if (toMs - fromMs > skipped.toMs - skipped.fromMs) skipped = { fromMs, toMs };
    if (fromMs - toMs < MIN_STEP_BACK_MS) return;
    if (skipped.fromMs <= toMs && toMs < skipped.toMs) skipped = { fromMs: 0, toMs: 0 };
    else held = { endMs: fromMs, untilMs: toMs + HOLD_MS, additions: [] };
  };

  return {
    add(atMs, entries) {
      if (held === null) observe(lastMs ?? atMs, atMs);
      else held.untilMs = Math.min(held.untilMs, atMs + HOLD_MS);
      lastMs = atMs;
      if (held === null) {
        journal.add(atMs, entries);
        return;
      }
      held.additions.push({ atMs, entries });
      if (atMs > held.endMs) {
        for (const each of held.additions) journal.add(atMs, moveAfter(each.entries, held.endMs, atMs));
        held = null;
      } else if (atMs >= held.untilMs) release();
    },
    returnsAt: (atMs) => held !== null && atMs > held.endMs,
    release,
  };
}

/** The entries were observed between `endMs` and `nowMs`. Samples need an exact time, so they are dropped. */
const moveAfter = (
  { facts = [], changes = [], occurrences = [] }: Partial<JournalEntries>,
  endMs: number,
  nowMs: number,
): Partial<JournalEntries> => ({
  facts: facts.map((fact) => ({ ...fact, fromMs: Math.max(fact.fromMs, endMs + 1) })),
  changes: changes.map((change) =>
    change.atMs > endMs ? change : { ...change, atMs: nowMs, sinceMs: endMs },
  ),
  occurrences: occurrences.map((each) => (each.atMs > endMs ? each : { ...each, atMs: nowMs })),
});
