import { useSearchParams } from 'react-router';
import { RANGE_MS } from '~domain/chart-range.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { useAt } from '#web/core/url/at.tsx';
import { CHART_TIME, RANGE_CHOICES } from '#web/core/url/chart-range.ts';
import { CHART_RANGE, type ChosenRange, rangeAround, shownRange } from '#web/core/url/chart-window.ts';
import { useZone } from '#web/core/url/display.tsx';
import { ParamLinks } from '../ParamLinks.tsx';
import { formatStepRange } from './step-time.ts';

/** Chooses the range of usage charts. With a selected time, a range that would not show it lies around it. */
export function RangeLinks({ nowMs, className = '' }: { nowMs: number; className?: string }) {
  const [[params], at, zone] = [useSearchParams(), useAt(), useZone()];
  const endMs = at === 'live' ? nowMs : at;
  const [shown, timeMs] = [shownRange(params, endMs), CHART_TIME.read(params)];
  const presets = RANGE_CHOICES.map(
    (choice): { value: ChosenRange; text: string; title: string; isZoom?: boolean } => {
      const lengthMs = RANGE_MS[choice.value];
      const isRecent =
        timeMs === null ||
        timeMs > endMs - lengthMs / 2 ||
        (choice.value !== 'hour' && timeMs > endMs - lengthMs);
      if (isRecent || choice.value === shown) return choice;
      return {
        ...choice,
        isZoom: true,
        value: rangeAround(timeMs, lengthMs, endMs),
        title: `${choice.text} around the selected time`,
      };
    },
  );
  const own = typeof shown === 'string' ? [] : [shown];
  const fixed = own.map((value) => ({
    value,
    text: formatStepRange(value, zone, nowMs),
    title: `The shown range of ${formatDuration(value.toMs - value.fromMs)}`,
  }));
  const others = presets.filter(({ value }) => JSON.stringify(value) !== JSON.stringify(own[0]));
  return (
    <ParamLinks
      label="Time range"
      param={{ ...CHART_RANGE, read: () => shown }}
      choices={[...fixed, ...others]}
      className={className}
    />
  );
}
