import { nameAt } from '~domain/members/renames.ts';
import { byStart } from '~domain/problems/interval.ts';
import { occurrenceId } from '~domain/problems/record.ts';
import type { DataGap } from '~wire/history-point.ts';
import type { MemberRename, StatusHistory } from '~wire/series.ts';

/**
 * Joins the status histories of consecutive time ranges, given in chronological order. Skips missing
 * histories and returns null if all are missing. If the last one reaches the present, its final state is
 * extended to `untilMs`.
 */
export function joinStatusHistory(
  parts: readonly (StatusHistory | undefined)[],
  untilMs: number,
): StatusHistory | null {
  const renames = parts.flatMap((part) => part?.renames ?? []);
  const loaded = parts.flatMap((part) => (part === undefined ? [] : withLastNames(part, renames)));
  const [first] = loaded;
  const last = loaded.at(-1);
  if (first === undefined || last === undefined) return null;
  const names = new Set(loaded.flatMap((part) => Object.keys(part.members)));
  const endMs = last.toMs >= last.nowMs ? Math.max(last.toMs, untilMs) : last.toMs;
  const problems = new Map(
    loaded.flatMap((part) => part.problems ?? []).map((each) => [occurrenceId(each), each]),
  );
  // Only the newest history knows whether a period that reaches into it has ended.
  const unreachable = loaded.flatMap((part) =>
    (part.unreachable ?? []).map(({ fromMs, toMs }) => ({
      fromMs,
      toMs: toMs ?? (part === last ? null : part.toMs),
    })),
  );
  return {
    nowMs: Math.max(last.nowMs, untilMs),
    fromMs: first.fromMs,
    toMs: endMs,
    firstMs: last.firstMs,
    members: Object.fromEntries(
      [...names].map((name) => [
        name,
        concatIntervals(loaded, ({ members }) => (Object.hasOwn(members, name) ? (members[name] ?? []) : [])),
      ]),
    ),
    ...(last.problems && { problems: [...problems.values()].toSorted(byStart) }),
    ...(renames.length > 0 && { renames }),
    ...(unreachable.length > 0 && { unreachable }),
    blind: joinGaps(loaded),
    leaders: concatIntervals(loaded, ({ leaders }) => leaders),
    levels: concatIntervals(loaded, ({ levels }) => levels),
  };
}

/** Each history has the names from the end of its own range. */
function withLastNames(part: StatusHistory, renames: readonly MemberRename[]): StatusHistory {
  const lanes = Object.entries(part.members).flatMap(([name, spans]) => {
    const last = nameAt(renames, name, part.toMs - 1, Infinity);
    return last === null ? [] : [[last, spans] as const];
  });
  return { ...part, members: Object.fromEntries(lanes) };
}

/**
 * The first interval of a history can start before its time range. Clamp that start, because the previous
 * history already covers the earlier time.
 */
const concatIntervals = <S extends { fromMs: number }>(
  parts: readonly StatusHistory[],
  of: (part: StatusHistory) => readonly S[],
): S[] =>
  parts.flatMap((part, index) =>
    index === 0
      ? of(part)
      : of(part).map((item) => ({ ...item, fromMs: Math.max(item.fromMs, part.fromMs) })),
  );

/** Merges data gaps that continue from one time range into the next. */
function joinGaps(parts: readonly StatusHistory[]): DataGap[] {
  const gaps: DataGap[] = [];
  for (const { blind: dataGaps, fromMs: partMs } of parts) {
    for (const gap of dataGaps) {
      const before = gaps.at(-1);
      const continues =
        before !== undefined &&
        before.cause === gap.cause &&
        gap.fromMs <= partMs &&
        (before.toMs ?? partMs) >= gap.fromMs;
      if (continues) gaps[gaps.length - 1] = { ...before, toMs: gap.toMs };
      else gaps.push(gap);
    }
  }
  return gaps;
}
