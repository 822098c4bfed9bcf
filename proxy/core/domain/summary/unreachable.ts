/** Finds the past outages of a whole cluster that look like a fault although their level is `unknown`. */

import type { IncidentSummary, Severity } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import { atWorst, knownUntil } from '../problems/record.ts';
import { type Look, isTotalOutage, lookOf } from '../verdict/look.ts';
import { isUnrecordedGap } from '../verdict/recording-gap.ts';
import { type Period, mergePeriods, withoutPeriods } from './intervals.ts';

type OpenPeriod = { fromMs: number; toMs: number | null };
type Unreachable = Pick<StatusHistory, 'unreachable'>;

const toPeriod = ({ fromMs, toMs }: OpenPeriod): Period => ({ fromMs, toMs: toMs ?? Infinity });
const overlap = (a: Period, b: Period): boolean => a.fromMs < b.toMs && b.fromMs < a.toMs;

export const totalOutagesIn = (problems: readonly ProblemRecord[]): ProblemRecord[] =>
  problems.map(atWorst).filter((each) => !each.planned && isTotalOutage(each, each.level));

/** Returns the recorded time of the outages that are part of an incident, which is then worse than Degraded. */
export function confirmedPeriods(
  outages: readonly ProblemRecord[],
  incidents: readonly Pick<IncidentSummary, 'severity' | 'startedAtMs' | 'endedAtMs'>[],
  dataGaps: StatusHistory['blind'],
): OpenPeriod[] {
  const confirming = incidents
    .filter(({ severity }) => severity !== 'degraded')
    .map(({ startedAtMs, endedAtMs }) => toPeriod({ fromMs: startedAtMs, toMs: endedAtMs }));
  const confirmed = outages
    .map((each) => ({ fromMs: each.since.atMs, toMs: knownUntil(each, Infinity) }))
    .filter((outage) => confirming.some((incident) => overlap(incident, outage)));
  return withoutPeriods(mergePeriods(confirmed), dataGaps.filter(isUnrecordedGap).map(toPeriod)).map(
    ({ fromMs, toMs }) => ({ fromMs, toMs: toMs === Infinity ? null : toMs }),
  );
}

/** An open period ends at Infinity. */
export const unreachablePeriods = ({ unreachable = [] }: Unreachable): Period[] =>
  mergePeriods(unreachable.map(toPeriod));

/** Returns the look of an incident with this severity and period. */
export const lookDuring = (severity: Severity, period: OpenPeriod, unreachable: readonly Period[]): Look =>
  lookOf(
    severity,
    unreachable.some((each) => overlap(each, toPeriod(period))),
  );

/** Splits the levels wherever the look changes. */
export function looksOf(
  levels: StatusHistory['levels'],
  unreachable: readonly Period[],
): { fromMs: number; look: Look }[] {
  return levels.flatMap(({ fromMs, level }, index) => {
    const toMs = levels[index + 1]?.fromMs ?? Infinity;
    const own = level === 'unknown' ? unreachable.filter((each) => overlap(each, { fromMs, toMs })) : [];
    const edges = own.flatMap((each) => [each.fromMs, each.toMs]).filter((ms) => fromMs < ms && ms < toMs);
    return [fromMs, ...edges].map((atMs) => ({
      fromMs: atMs,
      look: lookOf(
        level,
        own.some((each) => each.fromMs <= atMs && atMs < each.toMs),
      ),
    }));
  });
}
