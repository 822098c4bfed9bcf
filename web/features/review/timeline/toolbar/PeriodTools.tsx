import type { ReactNode } from 'react';
import { ParamLinks } from '#web/core/components/ParamLinks.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { type Period, type Range, type TimelineView, periodParam } from '#web/features/review/url/period.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { type HistoryExtent, zoomIn, shiftPeriod, zoomOut, boundsOf, presetAt } from '../bounds.ts';
import { lastMonth } from '../review/days.ts';
import { CustomRange } from './CustomRange.tsx';

const PRESETS: readonly (readonly [range: Range, text: string, title: string])[] = [
  ['15m', '15 min', 'Last 15 minutes'],
  ['1h', '1 h', 'Last hour'],
  ['6h', '6 h', 'Last 6 hours'],
  ['24h', '24 h', 'Last 24 hours'],
  ['7d', '7 d', 'Last 7 days'],
  ['30d', '30 d', 'Last 30 days'],
  ['all', 'all', 'All recorded history'],
];

/** Returns null at the limit. */
type Step = (period: Period, extent: HistoryExtent) => Period | null;

const pan =
  (direction: -1 | 1): Step =>
  (period, extent) =>
    shiftPeriod(boundsOf(period, extent), direction, extent);
const widen: Step = (period, extent) => zoomOut(boundsOf(period, extent), extent);
const narrow: Step = (period, extent) =>
  zoomIn(
    boundsOf(period, extent),
    period.kind === 'last' ? extent.nowMs : (period.fromMs + period.toMs) / 2,
    extent,
  );

const STEPS: readonly (readonly [label: string, symbol: ReactNode, step: Step])[] = [
  ['Earlier', <Icon key="left" name="left" className="size-3.5" />, pan(-1)],
  ['Zoom out', '−', widen],
  ['Zoom in', '+', narrow],
  ['Later', <Icon key="right" name="right" className="size-3.5" />, pan(1)],
];

type PeriodToolsProps = {
  view: TimelineView;
  bounds: Bounds;
  extent: HistoryExtent;
  children?: ReactNode;
};

/** Time range presets, with buttons to pan and zoom. `children` are further tools for the same row. */
export function PeriodTools({ view, bounds, extent, children }: PeriodToolsProps) {
  const { period, setPeriod, stepPeriod } = view;
  const at = useAt();
  const zone = useZone();
  const presets = PRESETS.map(([range, text, title]) => {
    const value = presetAt(range, at, extent);
    return { value, text, title: value.kind === 'last' ? title : `${text} around the selected time` };
  });
  const month: Period = { kind: 'between', ...lastMonth(extent.nowMs, zone) };
  return (
    <div className="flex flex-wrap items-center gap-2 max-sm:w-full max-sm:[&>nav]:w-full max-sm:[&>nav>a]:grow max-sm:[&>nav>a]:justify-center">
      <ParamLinks
        label="Time range"
        param={{ ...periodParam(), read: () => period }}
        choices={[...presets, { value: month, text: 'last month', title: 'The previous calendar month' }]}
      />
      <CustomRange bounds={bounds} extent={extent} onApply={setPeriod} />
      <div
        role="group"
        aria-label="Pan and zoom"
        className="timeline-option flex h-7 shrink-0 rounded-sm border border-line text-soft"
      >
        {STEPS.map(([label, symbol, step]) => (
          <Button
            key={label}
            look="ghost"
            aria-label={label}
            title={label}
            disabled={step(period, extent) === null}
            onClick={() => stepPeriod((latest) => step(latest, extent))}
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
