import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import type { InstanceSpan } from '~wire/instance-history.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { SeriesRange } from '~wire/series.ts';
import { instanceSeriesQuery } from '#web/core/api/instance-queries.ts';
import { hasValues } from '#web/core/components/charts/chart-data.ts';
import { ChartFigure } from '#web/core/components/charts/ChartFigure.tsx';
import { MissingUsage } from '#web/core/components/charts/MissingUsage.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { instanceCharts } from './instance-charts.ts';

type UsagePanelProps = {
  cluster: string;
  instance: InstanceRef;
  range: SeriesRange;
  spans: readonly InstanceSpan[];
  /** Explains why usage cannot be read. Null if it can. */
  unavailable: string | null;
  isDenied: boolean;
  nowMs: number;
};

const NO_DATA = 'No data for this time range.';

/** Shows the CPU and memory charts, which share one crosshair. */
export function UsagePanel({
  cluster,
  instance,
  range,
  spans,
  unavailable,
  isDenied,
  nowMs,
}: UsagePanelProps) {
  const { data, error } = useQuery(instanceSeriesQuery(cluster, instance, range, useAt()));
  const [crosshair, setCrosshair] = useState<number | null>(null);
  const content = useMemo(() => data && instanceCharts(data, spans), [data, spans]);
  return (
    <Panel title="CPU and memory">
      {content === undefined ? (
        <p data-awaited={error === null || undefined} className="px-5 py-3 text-soft">
          {error === null ? 'Loading…' : `Failed to load: ${error.message}`}
        </p>
      ) : content.charts.some(hasValues) ? (
        <div className="grid gap-x-8 gap-y-5 px-5 py-4 md:grid-cols-2">
          {content.charts.map((chart) => (
            <ChartFigure
              key={chart.title}
              chart={chart}
              timesMs={content.timesMs}
              at={crosshair}
              onMove={setCrosshair}
              nowMs={nowMs}
              empty={<p className="py-2 text-soft">{NO_DATA}</p>}
            />
          ))}
        </div>
      ) : (
        <p className="px-5 py-3 text-soft">
          <MissingUsage reason={unavailable ?? NO_DATA} isDenied={isDenied} />
        </p>
      )}
    </Panel>
  );
}
