import type { ReactNode } from 'react';
import { ParamLinks } from '../../../../core/components/ParamLinks.tsx';
import type { Bounds } from '../../../../lib/time/intervals.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Icon } from '../../../../ui/Icon.tsx';
import { type Period, type Range, type TimelineView, periodParam } from '../../url/period.ts';
import { type HistoryExtent, zoomIn, shiftPeriod, zoomOut } from '../bounds.ts';
import { CustomRange } from './CustomRange.tsx';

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

type PeriodToolsProps = { view: TimelineView; bounds: Bounds; extent: HistoryExtent; children?: ReactNode };

/** Time range presets, with buttons to pan and zoom. `children` are further tools for the same row. */
export function PeriodTools({ view: { period, setPeriod }, bounds, extent, children }: PeriodToolsProps) {
  const middleMs = period.kind === 'last' ? bounds.toMs : (bounds.fromMs + bounds.toMs) / 2;
  const steps: readonly (readonly [label: string, symbol: ReactNode, next: Period | null])[] = [
    ['Earlier', <Icon key="left" name="left" className="size-3.5" />, shiftPeriod(bounds, -1, extent)],
    ['Zoom out', '−', zoomOut(bounds, extent)],
    ['Zoom in', '+', zoomIn(bounds, middleMs, extent)],
    ['Later', <Icon key="right" name="right" className="size-3.5" />, shiftPeriod(bounds, 1, extent)],
  ];
  return (
    <div className="flex flex-wrap items-center gap-2 max-sm:w-full max-sm:[&>nav]:w-full max-sm:[&>nav>a]:grow max-sm:[&>nav>a]:justify-center">
      <ParamLinks label="Time range" param={{ ...periodParam(), read: () => period }} choices={PRESETS} />
      <CustomRange bounds={bounds} extent={extent} onApply={setPeriod} />
      <div
        role="group"
        aria-label="Pan and zoom"
        className="timeline-option flex h-7 shrink-0 rounded-sm border border-line text-soft"
      >
        {steps.map(([label, symbol, next]) => (
          <Button
            key={label}
            look="ghost"
            aria-label={label}
            title={label}
            disabled={next === null}
            onClick={() => next !== null && setPeriod(next)}
            className="w-8 justify-center disabled:opacity-40 disabled:hover:bg-transparent"
          >
            {symbol}
          </Button>
        ))}
      </div>
      {children}
    </div>
  );
}
