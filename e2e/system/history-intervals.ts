/** Converts recorded history to intervals and compares them with the actual transitions. */

import { expect } from 'vitest';

/** A null `word` means that the state is unknown. */
export type StateInterval = { fromMs: number; toMs: number; word: string | null };

/** From just before the test caused something until it saw the effect. A busy machine only widens it. */
export type Window = { fromMs: number; toMs: number };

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

export function expectDuring(
  atMs: number | null | undefined,
  { fromMs, toMs }: Window,
  story?: string,
): void {
  expect(atMs, story).toBeGreaterThanOrEqual(fromMs);
  expect(atMs, story).toBeLessThanOrEqual(toMs);
}

/** Asserts that the known values are exactly `first` and then `turns`, each starting within its window. */
export function expectSequence(
  stretches: readonly StateInterval[],
  { first, turns }: { first: string; turns: readonly (Window & { word: string })[] },
  story: string,
): void {
  const known = stretches.filter(({ word }) => word !== null).reduce<StateInterval[]>(join, []);
  expect(
    known.map(({ word }) => word),
    story,
  ).toEqual([first, ...turns.map(({ word }) => word)]);
  for (const [index, turn] of turns.entries())
    expectDuring(known[index + 1]?.fromMs, turn, `${turn.word}\n${story}`);
}
