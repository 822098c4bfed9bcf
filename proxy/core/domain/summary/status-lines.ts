/** Summary lines for data gaps and leader changes. */

import type { RecordedChange } from '#core/wire/change.ts';
import type { SummaryEntry } from '#core/wire/review.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import { DATA_GAP_LABELS } from '../text/data-gap.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { isUnrecordedGap } from '../verdict/recording-gap.ts';
import { intervalsOf, unrecordedIn } from './intervals.ts';
import { times, uniqueOf } from './phrases.ts';

/** Shorter periods are omitted, because the state is always briefly unknown after the proxy starts. */
const MIN_REPORTED_MS = 1000;

export function dataGapLines(statusHistory: StatusHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { firstMs, blind: dataGaps } = statusHistory;
  const gaps = unrecordedIn(statusHistory, fromMs, toMs);
  const ms = gaps.reduce((sum, gap) => sum + gap.toMs - gap.fromMs, 0);
  const endMs = Math.min(toMs, statusHistory.nowMs);
  const beforeMs = Math.max(0, Math.min(firstMs ?? Infinity, endMs) - fromMs);
  const lines: SummaryEntry[] = [];
  const startMs = Math.max(fromMs, firstMs ?? Infinity);
  const touched = dataGaps
    .filter(isUnrecordedGap)
    .filter((gap) => gap.fromMs < endMs && (gap.toMs ?? Infinity) > startMs);
  if (ms > beforeMs && touched.length > 0) {
    const causes = uniqueOf(touched.map(({ cause }) => DATA_GAP_LABELS[cause])).join('; ');
    const part = touched.some((gap) => gap.fromMs < fromMs - MIN_REPORTED_MS) ? ' of this range' : '';
    const text = `no data for ${formatPreciseDuration(ms - beforeMs)}${part}: ${causes}`;
    lines.push({ kind: 'blind', text, members: [], count: touched.length, ms: ms - beforeMs });
  }
  if (beforeMs >= MIN_REPORTED_MS) {
    const text = `no data for ${formatPreciseDuration(beforeMs)}: the history starts later`;
    lines.push({ kind: 'unrecorded', text, members: [], count: 1, ms: beforeMs });
  }
  return lines;
}

/** Summarizes leader changes. Renaming the current leader does not count as one. */
export function leaderLines(
  statusHistory: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const renamed = new Set(
    changes.flatMap(({ kind, before, after }) =>
      kind === 'member-renamed' ? [JSON.stringify([before, after])] : [],
    ),
  );
  const leaders = intervalsOf(statusHistory.leaders, statusHistory, fromMs, toMs)
    .flatMap(({ value }) => value?.member ?? [])
    .filter((name, index, all) => name !== all[index - 1]);
  const moves = leaders.slice(1).flatMap((to, index) => {
    const from = leaders[index];
    return from === undefined || renamed.has(JSON.stringify([from, to])) ? [] : [{ from, to }];
  });
  const [first, last] = [moves[0], moves.at(-1)];
  if (first === undefined || last === undefined) return [];
  const text =
    first.from === last.to
      ? `leader changed ${times(moves.length)}, back to ${last.to}`
      : `leader changed ${times(moves.length)}, from ${first.from} to ${last.to}`;
  const members = uniqueOf(moves.flatMap(({ from, to }) => [from, to]));
  return [{ kind: 'leader', text, members, count: moves.length, ms: null }];
}
