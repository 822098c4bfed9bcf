/** Finds traffic or disk I/O that rose sharply before a fault. Steady I/O would only add charts. */

import { instanceId } from '#core/domain/instances/instance.ts';
import { topUsers } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { coveringSteps } from '#core/history/read/steps.ts';
import type { UsagePoint } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { LeadUpLine, TopInstance } from '#core/wire/lead-up.ts';
import { seriesOfFigure } from '#core/wire/usage-series.ts';
import { stepFor } from './tracks.ts';

export type IoFigure = 'network' | 'disk';

/** A sharp rise reaches this multiple of the usual rate, and this rate, within this time before the fault. */
const SHARP_RISE = { factor: 5, bytesPerSecond: 2 ** 20, withinMs: 5 * MINUTE_MS };

type Rate = UsagePoint & { rate: number };

/** An instance that ran for a part of a step adds only that part to the mean of the step. */
function ratesOf(points: readonly UsagePoint[], figure: IoFigure): Rate[] {
  const names = seriesOfFigure(figure);
  return points.flatMap((point) => {
    const rates = names.flatMap((name) => point[name] ?? []);
    const part = (point.runningMs ?? point.stepMs) / point.stepMs;
    return rates.length === 0 ? [] : { ...point, rate: part * rates.reduce((sum, each) => sum + each) };
  });
}

const sumOf = (rates: readonly Rate[]): number => rates.reduce((sum, { rate }) => sum + rate, 0);

export type Rise = Pick<LeadUpLine, 'before' | 'beforeBasis'> & { topInstance?: TopInstance };

/** Returns the usual and the highest recent rate of these instances together, or null if it did not rise sharply. */
export function sharpRiseOf(points: readonly UsagePoint[], figure: IoFigure, onsetMs: number): Rise | null {
  // A longer step that contains the onset can hold the I/O of the recovery.
  const earlier = ratesOf(points, figure).filter(
    ({ atMs, stepMs }) => atMs + (stepMs > MINUTE_MS ? stepMs : 0) <= onsetMs,
  );
  const steps = [...Map.groupBy(earlier, ({ atMs, stepMs }) => atMs + stepMs)]
    .map(([endMs, rates]) => ({ endMs, rates, total: sumOf(rates) }))
    .toSorted((a, b) => a.total - b.total);
  const { recent = [], usual = [] } = Object.groupBy(steps, ({ endMs }) =>
    endMs > onsetMs - SHARP_RISE.withinMs ? 'recent' : 'usual',
  );
  const [peak, median] = [recent.at(-1), usual[Math.floor(usual.length / 2)]];
  if (peak === undefined || median === undefined) return null;
  if (peak.total < Math.max(SHARP_RISE.bytesPerSecond, SHARP_RISE.factor * median.total)) return null;
  const before = new Map(median.rates.map((each) => [instanceId(each), each.rate]));
  // The instance with the most I/O can be one that always has as much.
  const top = topUsers(
    peak.rates.map((point) => ({
      point,
      amount: Math.max(0, point.rate - (before.get(instanceId(point)) ?? 0)),
    })),
  ).largest?.point;
  const isMean = peak.rates.some(({ stepMs }) => stepMs > MINUTE_MS);
  return {
    before: { first: Math.round(median.total), last: Math.round(peak.total) },
    ...(isMean && { beforeBasis: 'mean' }),
    ...(top && {
      topInstance: {
        project: top.project,
        name: top.name,
        rank: 'rose-most',
        last: Math.round(top.rate),
        ...(isMean && { basis: 'mean' }),
        atMs: Math.min(peak.endMs, Math.floor(onsetMs)) - 1,
      },
    }),
  };
}

/** Returns the mean rate of these instances together. */
export function ioColumnOf(
  points: readonly UsagePoint[],
  figure: IoFigure,
  range: Range,
): Pick<LeadUpLine, 'fromMs' | 'stepMs' | 'values'> {
  const rates = ratesOf(points, figure);
  const { fromMs, toMs, stepMs } = coveringSteps(
    range,
    rates.reduce((max, each) => Math.max(max, each.stepMs), stepFor(range)),
  );
  const byStep = Map.groupBy(rates, ({ atMs }) => Math.floor((atMs - fromMs) / stepMs));
  const values = Array.from({ length: (toMs - fromMs) / stepMs }, (_, index) => {
    const own = byStep.get(index) ?? [];
    const lengthsMs = [...new Map(own.map((each) => [each.atMs, each.stepMs])).values()];
    const measuredMs = lengthsMs.reduce((sum, each) => sum + each, 0);
    const amount = own.reduce((sum, each) => sum + each.rate * each.stepMs, 0);
    return measuredMs === 0 ? null : Math.round(amount / measuredMs);
  });
  return { fromMs, stepMs, values };
}
