import { TICK_MS } from './tolerances.ts';

/** `toMs` is exclusive, and Infinity if the span had not ended when the run did. */
export type Span = { fromMs: number; toMs: number };

type Timed = { atMs: number };

export const overlaps = (a: Span, b: Span): boolean => a.fromMs <= b.toMs && b.fromMs <= a.toMs;

export const between = <T extends Timed>(items: readonly T[], fromMs: number, toMs: number): T[] =>
  items.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);

export const during = <T extends Timed>(items: readonly T[], span: Span | null): T[] =>
  span === null ? [] : between(items, span.fromMs, span.toMs);

/** Returns the samples on which a statement at `atMs` can be based if it may be `ageMs` old. */
export const recent = <T extends Timed>(items: readonly T[], atMs: number, ageMs: number): T[] =>
  between(items, atMs - ageMs - TICK_MS, atMs + TICK_MS);

/** Returns the spans of consecutive items that pass the test. */
export function spansWhere<T extends Timed>(items: readonly T[], test: (item: T) => boolean): Span[] {
  const spans: Span[] = [];
  for (const item of items) {
    const last = spans.at(-1);
    if (last?.toMs === Infinity) {
      if (!test(item)) last.toMs = item.atMs;
    } else if (test(item)) spans.push({ fromMs: item.atMs, toMs: Infinity });
  }
  return spans;
}

/** Returns the first time at which a wait has passed. An item whose wait is null restarts it. */
export function endOfWait<T extends Timed>(items: readonly T[], waitOf: (item: T) => number | null): number {
  let endMs = Infinity;
  for (const item of items) {
    const waitMs = waitOf(item);
    endMs = waitMs === null ? Infinity : Math.min(endMs, item.atMs + waitMs);
    if (item.atMs >= endMs) return item.atMs;
  }
  return Infinity;
}

export const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;
