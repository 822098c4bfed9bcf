import { capitalize } from '~domain/text/clause.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { CHART_TIME } from '#web/core/url/chart-range.ts';
import { useChartWindow } from '#web/core/url/chart-window.ts';
import { useZone } from '#web/core/url/display.tsx';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatEnd, formatInstant } from '#web/lib/time/instant.ts';
import { Button } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import type { UsageRows } from './usage-rows.ts';
import { SHOWN, useUsageScope } from './usage-scope.ts';

type UsageHeadingProps = { usage: UsageRows; stepMs: number; cursor: TimeCursor };

/** Says which time the table's values are the means of. Its height does not depend on the pointer. */
export function UsageHeading({ usage: { timesMs, recorded }, stepMs, cursor }: UsageHeadingProps) {
  const { cluster, at, nowMs } = useUsageScope();
  const { fixed } = useChartWindow(at, nowMs);
  const zone = useZone();
  const paths = usePaths();
  const [requestedMs] = useParam(CHART_TIME);
  const format = (timeMs: number | undefined): string => formatInstant(timeMs ?? nowMs, zone, nowMs);
  const selectedMs = cursor.selected === null ? undefined : timesMs[cursor.selected];
  const step = formatDuration(stepMs);
  const [listed, setListed] = useParam(SHOWN);
  const firstMs = timesMs[recorded.indexOf(true)] ?? nowMs;
  const period =
    fixed === null
      ? `since ${format(firstMs)}`
      : `from ${format(firstMs)} to ${formatEnd(firstMs, fixed.toMs, zone, nowMs)}`;
  const [title, note] =
    listed === 'all'
      ? [capitalize(period), 'a mean covers the time in which the instance ran']
      : cursor.at === null
        ? [`Means ${period}`, `each point is a mean of ${step}`]
        : [`At ${format(timesMs[cursor.at])}`, recorded[cursor.at] ? `mean of ${step}` : 'no data'];
  return (
    <header className="flex flex-wrap items-baseline gap-x-3 gap-y-1 border-b border-line px-5 py-2.5">
      <h2 className="font-semibold max-md:w-full">{title}</h2>
      <span className="text-faint max-md:w-full">{note}</span>
      {requestedMs !== null && (
        <Button look="link" onClick={() => cursor.onSelect(null)}>
          Show the whole range
        </Button>
      )}
      {requestedMs !== null && selectedMs === undefined && (
        <p className="text-soft md:ml-auto">The charts do not cover {format(requestedMs)}.</p>
      )}
      {selectedMs !== undefined && (
        <TextLink to={paths.at(selectedMs).cluster(cluster)} className="ml-auto">
          Dashboard at this time
        </TextLink>
      )}
      <Choice
        label="Instances"
        options={['largest', 'all'] as const}
        labels={{ largest: 'Largest', all: 'All instances' }}
        selected={listed}
        onSelect={setListed}
        className={selectedMs === undefined ? 'md:ml-auto' : ''}
      />
    </header>
  );
}
