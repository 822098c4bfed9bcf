import { UNSHARED_LABEL, isUnshared } from '~domain/resources/sizes.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import {
  FIGURE_SERIES,
  FIGURE_SERIES_NAMES,
  type FigureSeriesName,
  type SeriesName,
  USAGE_FIGURES,
  USAGE_SERIES,
  seriesOfFigure,
} from '~wire/usage-series.ts';
import { Fact, Unknown } from '#web/core/components/FactList.tsx';
import { describeUsage } from '#web/core/components/instances/describe-usage.ts';
import { DatedUsage } from '#web/core/components/instances/UsageValue.tsx';
import { DisksFact } from './DisksFact.tsx';
import { Note, ReadAt } from './InspectionFacts.tsx';

type UsageFactsProps = {
  instance: Instance;
  usage: InstanceUsage | undefined;
  /** The reading of a stopped instance, of which only the size applies. */
  stopped: InstanceUsage | undefined;
  nowMs: number;
};

/** The legend of a chart has the latest value of a rate. */
const FACTS = FIGURE_SERIES_NAMES.filter((name) => {
  const { kind, figure } = FIGURE_SERIES[name];
  return kind === 'gauge' || !USAGE_FIGURES[figure].hasChart;
});

const isSize = (name: SeriesName): boolean => USAGE_SERIES[name].source === 'volume';

function labelOf(name: FigureSeriesName): string {
  const { figure, label } = FIGURE_SERIES[name];
  const title = USAGE_FIGURES[figure].label;
  return seriesOfFigure(figure).length > 1 ? `${title} ${label}` : title;
}

export function UsageFacts({ instance, usage, stopped, nowMs }: UsageFactsProps) {
  const fact = (label: string, name: SeriesName, reading: InstanceUsage) => {
    const text = describeUsage(name, instance, reading);
    const { meanOverMs, sizeAtMs } = reading;
    return (
      <Fact key={name} label={label}>
        {text === null ? (
          <Unknown />
        ) : (
          <DatedUsage usage={reading} nowMs={nowMs}>
            {text}
          </DatedUsage>
        )}
        {meanOverMs !== undefined && <Note>Mean over {formatDuration(meanOverMs)}</Note>}
        {isSize(name) && isUnshared(reading) && <Note>{UNSHARED_LABEL}</Note>}
        {isSize(name) && sizeAtMs !== undefined && <ReadAt atMs={sizeAtMs} nowMs={nowMs} />}
      </Fact>
    );
  };
  return (
    <>
      {usage && fact('CPU used', 'cpuCores', usage)}
      {usage && fact('Memory used', 'memoryBytes', usage)}
      {FACTS.map((name) => {
        const reading = isSize(name) ? (usage ?? stopped) : usage;
        return reading?.[name] !== undefined && fact(labelOf(name), name, reading);
      })}
      {usage && <DisksFact usage={usage} nowMs={nowMs} />}
    </>
  );
}
