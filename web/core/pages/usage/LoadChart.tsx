import { useMemo } from 'react';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import { StackedChart } from '#web/core/components/charts/StackedChart.tsx';
import { formatStepTime } from '#web/core/components/charts/step-time.ts';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { useChartLink } from '#web/core/url/chart-window.ts';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { describeLoadUnit, formatMemberLoad } from '#web/lib/text/units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { peakOf } from './usage-rows.ts';
import { useUsageScope } from './usage-scope.ts';

type LoadChartProps = { load: UsageBreakdown['load']; timesMs: readonly number[]; cursor: TimeCursor };

/** Unlike the CPU time of the instances, the load includes the host's own work. */
export function LoadChart({ load, timesMs, cursor }: LoadChartProps) {
  const { cluster, member, nowMs } = useUsageScope();
  const [zone, paths, withRange] = [useZone(), usePaths(), useChartLink()];
  const [ownCpus, { shares = null }] = [member?.vitals.cpuThreads ?? null, load];
  // The axis starts at the first step with data.
  const lines = useMemo(
    () =>
      [
        { label: 'load', values: (shares ?? load.values).slice(-timesMs.length), color: '--color-soft' },
      ] as const,
    [shares, load, timesMs],
  );
  const format = (value: number): string => formatMemberLoad(value, shares && 1);
  const unit =
    shares !== null && ownCpus === null ? '100% is all its CPUs' : describeLoadUnit(shares && ownCpus);
  const [{ values }] = lines;
  const at = cursor.at ?? peakOf(values).at;
  const [value = null, host = null] = [values[at], load.members.slice(-timesMs.length)[at]];
  if (values.every((each) => each === null)) return null;
  return (
    <figure aria-label="Load" className="flex min-w-0 flex-col gap-1">
      <figcaption className="flex flex-wrap items-baseline gap-x-2">
        <h2 className="font-semibold">Load</h2>
        <span className="text-faint">
          {member === null && 'busiest member, '}whole host; {unit}
        </span>
      </figcaption>
      <p className="flex h-5 items-center gap-1.5 text-sm whitespace-nowrap">
        <span className="text-faint">{cursor.at === null ? 'Highest:' : 'Load:'}</span>
        {value === null ? '–' : format(value)}
        {member === null && host !== null && (
          <TextLink to={withRange(paths.member(cluster, host, 'usage'))} className="one-line font-semibold">
            <UntrustedText prefix="on " text={host} />
          </TextLink>
        )}
        <span className="text-faint">{formatStepTime(timesMs[at] ?? nowMs, zone, nowMs)}</span>
      </p>
      <StackedChart title="Load" atLeast={1} {...{ timesMs, lines, format, cursor, nowMs }} />
    </figure>
  );
}
