import type { MetricsLayout } from './wall-grid.ts';
import type { WallMetric, WallMetricKind } from './wall-metrics.ts';

type TileMetricsProps = {
  metrics: readonly WallMetric[];
  /** The metrics that at least one member reports. Each has the same position on every tile. */
  kinds: readonly WallMetricKind[];
  layout: Exclude<MetricsLayout, 'none'>;
};

/** Shows a label, a utilization bar and a value for each metric. */
export function TileMetrics({ metrics, kinds, layout }: TileMetricsProps) {
  return (
    <div className={`mt-auto grid gap-x-[0.7em] ${layout === 'rows' ? '' : 'auto-cols-fr grid-flow-col'}`}>
      {kinds.map((kind) => {
        const { value = '–', utilization = null, limit } = metrics.find((each) => each.kind === kind) ?? {};
        const full = utilization !== null && limit !== undefined && utilization >= limit;
        return (
          <p key={kind} className="flex min-w-0 flex-wrap items-center gap-x-[0.3em]">
            <span className={`text-[0.8em] text-soft ${layout === 'columns' ? 'w-full' : 'w-[2.6em]'}`}>
              {kind}
            </span>
            <span aria-hidden="true" className="h-[0.25em] flex-1 bg-line forced-color-adjust-none">
              {utilization !== null && (
                <span
                  style={{ width: `${Math.min(1, utilization) * 100}%` }}
                  className={`block h-full ${full ? 'bg-attention-glow' : 'bg-faint'}`}
                />
              )}
            </span>
            <span
              className={`min-w-[2.2em] ${layout === 'rows' ? 'text-right' : ''} ${full ? 'font-semibold text-attention' : 'text-soft'}`}
            >
              {value}
            </span>
          </p>
        );
      })}
    </div>
  );
}
