/** Converts recorded history to intervals and compares them with the actual transitions. */
import { expect } from 'vitest';

/** A null `word` means that the state is unknown. */
export type StateInterval = { fromMs: number; toMs: number; word: string | null };

/** A transition at `atMs` that must be recorded within `lateMs`. */
export type ExpectedTransition = { word: string; atMs: number; lateMs: number };

/** Tolerance for recorded times, in addition to the machine's measured delays. */
export const LATE_MS = 3000;
/** The probe timeout, after which a member counts as unreachable. */
export const SILENT_AFTER_MS = 2000;
/** Rollcall may see a transition before the test does, which polls each member four times per second. */
export const EARLY_MS = 1000;

/**
 * Converts consecutive spans to intervals and merges neighbors with the same value. The last one ends at
 * `endMs`.
 */
export function intervalsOf<Span extends { fromMs: number }>(
  spans: readonly Span[],
  wordOf: (span: Span) => string | null,
  endMs: number,
): StateInterval[] {
  return spans
    .map((span, index) => ({
      fromMs: span.fromMs,
      toMs: spans[index + 1]?.fromMs ?? endMs,
      word: wordOf(span),
    }))
    .reduce<StateInterval[]>(join, []);
}

function join(before: readonly StateInterval[], next: StateInterval): StateInterval[] {
  const last = before.at(-1);
  if (last === undefined || last.word !== next.word) return [...before, next];
  return [...before.slice(0, -1), { ...last, toMs: next.toMs }];
}

/** Asserts that the known values are exactly `first` and then `turns`, each within its tolerance. */
export function expectSequence(
  stretches: readonly StateInterval[],
  { first, turns, earlyMs }: { first: string; turns: readonly ExpectedTransition[]; earlyMs: number },
  story: string,
): void {
  const known = stretches.filter(({ word }) => word !== null).reduce<StateInterval[]>(join, []);
  expect(
    known.map(({ word }) => word),
    story,
  ).toEqual([first, ...turns.map(({ word }) => word)]);
  for (const [index, { word, atMs, lateMs }] of turns.entries()) {
    const offMs = (known[index + 1]?.fromMs ?? Number.NaN) - atMs;
    const title = `${word} was recorded ${offMs} ms after it occurred\n${story}`;
    expect(offMs, title).toBeGreaterThanOrEqual(-earlyMs);
    expect(offMs, title).toBeLessThanOrEqual(lateMs);
  }
}
