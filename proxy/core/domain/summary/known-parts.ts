/** Finds the parts of an incident that may be drawn as a fault. The rest is time without data. */

import type { Problem } from '#core/wire/incident.ts';
import type { Span } from '#core/wire/span.ts';
import { CLUSTER_DOWN_KEY } from '../problems/kinds/reboots.ts';
import { UNREACHABLE_KEY, isMemberOutage } from '../problems/record.ts';
import { type Period, withoutPeriods } from './intervals.ts';

type Times = Pick<Span, 'startedAtMs' | 'endedAtMs' | 'endedAfterMs'>;
type TimedProblem = Times & Pick<Problem, 'key' | 'subject' | 'flaps'>;

const certainPeriodOf = ({ startedAtMs, endedAtMs, endedAfterMs }: Times): Period => ({
  fromMs: startedAtMs,
  toMs: Math.max(startedAtMs, endedAfterMs ?? endedAtMs ?? Infinity),
});

const isServerOutage = (problem: TimedProblem): boolean =>
  isMemberOutage(problem) ||
  [UNREACHABLE_KEY, CLUSTER_DOWN_KEY, `rebooted/${problem.subject.member}`].includes(problem.key);

/**
 * Returns the time with an unknown status in which no server is known to have been down. A server counts if it was
 * seen down at both ends, or for as long as its uptime shows. A problem that flapped includes recoveries.
 */
export const unseenTime = (unknown: readonly Period[], problems: readonly TimedProblem[]): Period[] =>
  withoutPeriods(
    unknown,
    problems.filter((each) => isServerOutage(each) && each.flaps === undefined).map(certainPeriodOf),
  );

/** The start is always a part, if only one without a length, so that every incident has a mark. */
export function knownParts(incident: Times, unseen: readonly Period[], range: Period): Period[] {
  const whole = certainPeriodOf(incident);
  const parts = withoutPeriods([whole], unseen);
  const start = parts[0]?.fromMs === whole.fromMs ? [] : [{ fromMs: whole.fromMs, toMs: whole.fromMs }];
  return [...start, ...parts]
    .map(({ fromMs, toMs }) => ({ fromMs: Math.max(fromMs, range.fromMs), toMs: Math.min(toMs, range.toMs) }))
    .filter(({ fromMs, toMs }) => fromMs <= toMs);
}
