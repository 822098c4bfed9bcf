import { ParamLinks } from '../../../core/components/ParamLinks.tsx';
import { useZone } from '../../../core/url/display.tsx';
import type { Bounds } from '../../../lib/time/intervals.ts';
import type { HistoryExtent } from '../timeline/bounds.ts';
import { lastMonth } from '../timeline/review/days.ts';
import { CustomRange } from '../timeline/toolbar/CustomRange.tsx';
import { type Period, type TimelineView, periodParam } from '../url/period.ts';

type FleetPeriodToolsProps = { view: TimelineView; bounds: Bounds; extent: HistoryExtent };

export function FleetPeriodTools({ view, bounds, extent }: FleetPeriodToolsProps) {
  const zone = useZone();
  const choices: { value: Period; text: string; title: string }[] = [
    { value: { kind: 'last', range: '1h' }, text: '1 h', title: 'Last hour' },
    { value: { kind: 'last', range: '24h' }, text: '24 h', title: 'Last 24 hours' },
    { value: { kind: 'last', range: '7d' }, text: '7 d', title: 'Last 7 days' },
    { value: { kind: 'last', range: '30d' }, text: '30 d', title: 'Last 30 days' },
    {
      value: { kind: 'between', ...lastMonth(extent.nowMs, zone) },
      text: 'Last month',
      title: 'The previous calendar month',
    },
    { value: { kind: 'last', range: 'all' }, text: 'All', title: 'The whole history' },
  ];
  return (
    <div className="flex flex-wrap items-center gap-2">
      <ParamLinks
        label="Time range"
        param={{ ...periodParam(), read: () => view.period }}
        choices={choices}
      />
      <CustomRange bounds={bounds} extent={extent} onApply={view.setPeriod} />
    </div>
  );
}
