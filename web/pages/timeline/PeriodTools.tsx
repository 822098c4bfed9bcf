import { ParamLinks } from '../../components/ParamLinks.tsx';
import type { Bounds } from '../../lib/intervals.ts';
import { PERIOD, type Period, type Range, type TimelineView } from '../../url/period.ts';
import { type HistoryExtent, zoomIn, shiftPeriod, zoomOut } from './bounds.ts';

/** Builds a preset for a range that ends now. */
const last = (range: Range, text: string, title: string) => ({
  value: { kind: 'last', range } satisfies Period,
  text,
  title,
});
const PRESETS = [
  last('15m', '15 min', 'Last 15 minutes'),
  last('1h', '1 h', 'Last hour'),
  last('6h', '6 h', 'Last 6 hours'),
  last('24h', '24 h', 'Last 24 hours'),
  last('7d', '7 d', 'Last 7 days'),
  last('30d', '30 d', 'Last 30 days'),
  last('all', 'all', 'All recorded history'),
];

type PeriodToolsProps = { view: TimelineView; bounds: Bounds; extent: HistoryExtent };

/** Time range presets, with buttons to pan and zoom. */
export function PeriodTools({ view: { period, setPeriod }, bounds, extent }: PeriodToolsProps) {
  const middleMs = period.kind === 'last' ? bounds.toMs : (bounds.fromMs + bounds.toMs) / 2;
  const steps: readonly (readonly [string, Period | null])[] = [
    ['Earlier', shiftPeriod(bounds, -1, extent)],
    ['Zoom in', zoomIn(bounds, middleMs, extent)],
    ['Zoom out', zoomOut(bounds, extent)],
    ['Later', shiftPeriod(bounds, 1, extent)],
  ];
  return (
    <div className="flex flex-wrap items-center gap-2">
      <ParamLinks label="Time range" param={PERIOD} choices={PRESETS} />
      <div
        role="group"
        aria-label="Pan and zoom"
        className="flex h-7 shrink-0 rounded-sm border border-line text-sm"
      >
        {steps.map(([text, next]) => (
          <button
            key={text}
            type="button"
            disabled={next === null}
            onClick={() => next !== null && setPeriod(next)}
            className="flex items-center px-2 whitespace-nowrap text-soft hover:bg-hover disabled:opacity-50 disabled:hover:bg-transparent max-sm:px-1.5"
          >
            {text}
          </button>
        ))}
      </div>
    </div>
  );
}
