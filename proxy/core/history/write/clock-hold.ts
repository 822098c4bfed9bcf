/**
 * Holds writes back while the clock is behind the end of the history, because they would change that history.
 * When the clock is corrected, they are written at their true times. When it catches up by itself, they are
 * written at the end of the history. If neither happens soon, they are written over the history if the servers
 * confirm the clock. Otherwise recording pauses.
 */

import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { CLOCK_JUMP_MS } from '#core/util/monotonic-clock.ts';
import { withMovedTimes } from '#core/util/moved-times.ts';
import type { Journal, JournalEntries } from './journal.ts';

/** After this long, or with too many records, a confirmed clock overrules the history. Otherwise one wrong date would end all recording. */
const HOLD_MS = HOUR_MS;
/** Limits the records and, separately, the samples that are held. Further samples are dropped. */
const MAX_HELD = 50_000;
/** A smaller step back is over before the next poll, so it is not reported. */
const MIN_REPORTED_STEP_MS = 1000;
/** Servers that have confirmed the clock must disagree for this long to revoke that. */
const REVOKE_AFTER_MS = MINUTE_MS;

export type ClockHold = Pick<Journal, 'add'> & {
  /** Sets the end of the history that already exists. */
  resumeAfter(atMs: number): void;
  /** Returns true if the clock is back at the end of the history at this time. */
  returnsAt(atMs: number): boolean;
  /** Returns since when entries have been held, or null if they are written or soon will be. */
  heldSinceMs(): number | null;
  /** Whether the hold has reached its limit without a confirmed clock. The caller must then stop recording. */
  isPaused(): boolean;
  /** Ends a pause if the clock is back at the end of the history or is confirmed, and returns whether it did. */
  endPauseIfDue(atMs: number): boolean;
  /** Writes the held entries at the end of the history. */
  release(): void;
};

type Addition = { atMs: number; entries: Partial<JournalEntries> };

export type ClockHoldDeps = {
  journal: Pick<Journal, 'add'>;
  now(): number;
  /** Returns the earliest time that is on the current clock. Earlier ones are from another process. */
  watchedSinceMs(): number;
  /** Receives the time of each entry that is written inside the existing history. */
  onOverwrite(atMs: number): void;
  /** Returns whether the servers' clocks agree with this one, or null if they are unknown. */
  serversAgree(): boolean | null;
  /** Returns the last entries before a pause. */
  onPause(atMs: number): Partial<JournalEntries>;
};

export function createClockHold(deps: ClockHoldDeps): ClockHold {
  const { journal, now, watchedSinceMs, onOverwrite, serversAgree, onPause } = deps;
  let lastMs: number | null = null;
  /** The longest range that the clock has skipped. A return into it overwrites nothing. */
  let skipped = { fromMs: 0, toMs: 0 };
  /** `endMs` is the end of the history. `originMs` changes only if the clock is set. */
  let held: {
    endMs: number;
    untilMs: number;
    /** On the monotonic clock, like `untilMs`. */
    confirmedUntilMs: number;
    isPaused: boolean;
    originMs: number;
    fromMs: number;
    additions: Addition[];
    records: number;
    samples: number;
  } | null = null;

  const observe = (fromMs: number, toMs: number): void => {
    if (toMs - fromMs > skipped.toMs - skipped.fromMs) skipped = { fromMs, toMs };
    if (toMs >= fromMs) return;
    if (skipped.fromMs <= toMs && toMs < skipped.toMs) {
      skipped = { fromMs: 0, toMs: 0 };
      return;
    }
    const originMs = now() - performance.now();
    held = {
      endMs: fromMs,
      untilMs: performance.now() + HOLD_MS,
      confirmedUntilMs: -Infinity,
      isPaused: false,
      originMs,
      fromMs: toMs,
      additions: [],
      records: 0,
      samples: 0,
    };
  };
  const followJump = (): void => {
    if (held === null) return;
    const byMs = Math.round(now() - performance.now() - held.originMs);
    if (Math.abs(byMs) < CLOCK_JUMP_MS) {
      held.fromMs = Math.min(held.fromMs, watchedSinceMs());
      return;
    }
    const [fromMs, toMs] = [held.fromMs, now() - byMs];
    held.additions = withMovedTimes(held.additions, (atMs) =>
      atMs >= fromMs && atMs <= toMs ? atMs + byMs : atMs,
    );
    held.originMs += byMs;
    held.fromMs += byMs;
    held.confirmedUntilMs = -Infinity;
  };
  /** A confirmation outlasts an outage of the servers, because it holds until this clock is set. */
  const checkConfirmation = (): boolean => {
    if (held === null) return false;
    const isAgreed = serversAgree();
    if (isAgreed !== null)
      held.confirmedUntilMs = isAgreed
        ? Infinity
        : Math.min(held.confirmedUntilMs, performance.now() + REVOKE_AFTER_MS);
    return performance.now() < held.confirmedUntilMs;
  };
  const releaseAt = (nowMs: number): void => {
    const { additions = [], endMs = 0 } = held ?? {};
    for (const { atMs, entries } of additions)
      journal.add(atMs > endMs ? atMs : nowMs, moveAfter(entries, endMs, nowMs));
    held = null;
  };

  return {
    add(atMs, entries) {
      if (held === null) observe(lastMs ?? atMs, atMs);
      lastMs = atMs;
      if (held === null) {
        journal.add(atMs, entries);
        return;
      }
      followJump();
      const { samples = [], usage = [], ...records } = entries;
      held.samples += samples.length + usage.length;
      held.records += Object.values(records).flat().length;
      held.additions.push({ atMs, entries: held.samples > MAX_HELD ? records : entries });
      const isConfirmed = checkConfirmation();
      const isAtLimit = performance.now() >= held.untilMs || held.records > MAX_HELD;
      if (atMs > held.endMs) releaseAt(atMs);
      else if (isAtLimit && isConfirmed) {
        for (const each of held.additions) {
          journal.add(each.atMs, each.entries);
          onOverwrite(each.atMs);
        }
        held = null;
      } else if (isAtLimit && !held.isPaused) {
        held.isPaused = true;
        held.additions.push({ atMs, entries: onPause(atMs) });
      }
    },
    isPaused: () => held?.isPaused === true,
    endPauseIfDue(atMs) {
      if (held?.isPaused !== true) return false;
      followJump();
      held.isPaused = atMs <= held.endMs && !checkConfirmation();
      return !held.isPaused;
    },
    resumeAfter(atMs) {
      lastMs = atMs;
    },
    returnsAt: (atMs) => held !== null && atMs > held.endMs,
    heldSinceMs() {
      const sinceMs = held?.additions[0]?.atMs;
      if (held === null || sinceMs === undefined) return null;
      return held.endMs - sinceMs < MIN_REPORTED_STEP_MS ? null : sinceMs;
    },
    release: () => releaseAt((held?.endMs ?? 0) + 1),
  };
}

/** Moves what lies before `endMs`. Samples need an exact time, so they are dropped. */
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
