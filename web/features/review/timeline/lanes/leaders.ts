import { mergePeriods } from '~domain/summary/intervals.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { StatusHistory } from '~wire/series.ts';
import { memberStates } from '#web/core/components/lanes/lane-states.ts';
import type { Lane } from '#web/core/components/lanes/member-lanes.ts';
import { type Bounds, type ValueInterval, toIntervals, within } from '#web/lib/time/intervals.ts';

const absencesOf = (lane: Lane, problems: readonly ProblemRecord[]): Bounds[] =>
  mergePeriods([
    ...lane.probe.filter(({ value }) => value === 'silent' || value === 'wrong' || value === 'waiting'),
    ...memberStates(lane, problems, Infinity, () => '').filter(
      ({ value: { shape } }) => shape === 'offline' || shape === 'unknown',
    ),
  ]);

/** The member list keeps naming a dead leader, so the leader is unknown while that member is down or unknown. */
export function confirmedLeaders(
  recorded: StatusHistory['leaders'],
  laneOf: (name: string) => Lane,
  problemsOf: (name: string) => readonly ProblemRecord[],
): ValueInterval<string | null>[] {
  const names = [...new Set(recorded.flatMap(({ member }) => member ?? []))];
  const absences = new Map<string | null, Bounds[]>(
    names.map((name) => [name, absencesOf(laneOf(name), problemsOf(name))]),
  );
  const starts = toIntervals(recorded, ({ member }) => member).flatMap((term) => [
    term,
    ...within(absences.get(term.value) ?? [], term).flatMap(({ fromMs, toMs }) => [
      { fromMs: Math.max(fromMs, term.fromMs), value: null },
      { fromMs: Math.min(toMs, term.toMs), value: term.value },
    ]),
  ]);
  const lasting = starts.filter(({ fromMs }, index) => fromMs < (starts[index + 1]?.fromMs ?? Infinity));
  return toIntervals(lasting, ({ value }) => value);
}
