/** Every view gets the length of an outage from here. Time that was not observed makes it a range or a bound. */

import type { Since } from '#core/wire/since.ts';
import type { Span } from '#core/wire/span.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { SECOND_MS } from '../time.ts';

/** `maxMs` is null if the start has no lower bound. */
export type Length = { minMs: number; maxMs: number | null };

/** A summary of an incident omits `witnessed` if it is true. A whole incident can have it in its first problem instead. */
export type IncidentSpan = Omit<Span, 'witnessed'> & { witnessed?: boolean; problems?: readonly Span[] };

type Format = (ms: number) => string;

/** `nowMs` is needed only while the span is open. */
export function lengthOf(span: IncidentSpan, nowMs = span.startedAtMs): Length {
  const { startedAtMs, startedAfterMs, endedAtMs, endedAfterMs, problems } = span;
  const { witnessed = problems?.[0]?.witnessed ?? true } = span;
  const earliestMs = witnessed ? startedAtMs : startedAfterMs;
  return {
    minMs: Math.max(0, (endedAfterMs ?? endedAtMs ?? nowMs) - startedAtMs),
    maxMs: earliestMs === undefined ? null : Math.max(0, (endedAtMs ?? nowMs) - earliestMs),
  };
}

/** A span that is known to have begun before the range has no doubt about its start. */
export function spanWithin<T extends IncidentSpan>(span: T, fromMs: number, toMs: number): T {
  const { startedAtMs, startedAfterMs, endedAtMs, endedAfterMs } = span;
  const clip = (atMs: number): number => Math.min(toMs, Math.max(fromMs, atMs));
  return {
    ...span,
    startedAtMs: clip(startedAtMs),
    endedAtMs: clip(endedAtMs ?? toMs),
    ...(startedAtMs <= fromMs && { witnessed: true }),
    ...(startedAfterMs !== undefined && { startedAfterMs: clip(startedAfterMs) }),
    ...(endedAfterMs !== undefined && { endedAfterMs: clip(endedAfterMs) }),
  };
}

/** Counts only the time in the range. */
export const lengthWithin = (span: IncidentSpan, fromMs: number, toMs: number): Length =>
  lengthOf(spanWithin(span, fromMs, toMs));

export const totalLength = (lengths: readonly Length[]): Length =>
  lengths.reduce<Length>(
    (sum, { minMs, maxMs }) => ({
      minMs: sum.minMs + minMs,
      maxMs: sum.maxMs === null || maxMs === null ? null : sum.maxMs + maxMs,
    }),
    { minMs: 0, maxMs: 0 },
  );

/** Returns the bounds of the longest, which can come from two of the lengths. */
export const longestOf = (lengths: readonly Length[]): Length =>
  lengths.reduce<Length>(
    (longest, { minMs, maxMs }) => ({
      minMs: Math.max(longest.minMs, minMs),
      maxMs: longest.maxMs === null || maxMs === null ? null : Math.max(longest.maxMs, maxMs),
    }),
    { minMs: 0, maxMs: 0 },
  );

/** Returns a phrase such as `2 min 10 s`, `21 s to 1 min`, `up to 59 s` or `at least 21 s`. */
export function formatBounds({ minMs, maxMs }: Length, format: Format = formatPreciseDuration): string {
  if (maxMs === null) return minMs < SECOND_MS ? 'an unknown time' : `at least ${format(minMs)}`;
  if (maxMs < SECOND_MS || format(minMs) === format(maxMs)) return format(maxMs);
  return minMs < SECOND_MS ? `up to ${format(maxMs)}` : `${format(minMs)} to ${format(maxMs)}`;
}

export const formatSpan = (span: IncidentSpan, nowMs?: number, format?: Format): string =>
  formatBounds(lengthOf(span, nowMs), format);

/** A start between two observations. If the clock was set back between them, the first one is no bound. */
export const unseenSince = (atMs: number, afterMs: number): Since => ({
  atMs,
  witnessed: false,
  ...(afterMs <= atMs && { afterMs }),
});

/** `end` is undefined while the span lasts. */
export const spanBetween = (since: Since, end: { atMs: number; afterMs?: number } | undefined): Span => ({
  startedAtMs: since.atMs,
  witnessed: since.witnessed,
  ...(since.afterMs !== undefined && { startedAfterMs: since.afterMs }),
  endedAtMs: end?.atMs ?? null,
  ...(end?.afterMs !== undefined && { endedAfterMs: end.afterMs }),
});

/** Copies only the times. */
export const spanOf = ({ startedAtMs, witnessed, startedAfterMs, endedAtMs, endedAfterMs }: Span): Span => ({
  startedAtMs,
  witnessed,
  ...(startedAfterMs !== undefined && { startedAfterMs }),
  endedAtMs,
  ...(endedAfterMs !== undefined && { endedAfterMs }),
});
