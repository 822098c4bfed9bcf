import { parseRateLimit } from '~domain/resources/byte-size.ts';
import type { Instance } from '~wire/instance.ts';
import { FIGURE_SERIES, type FigureName, USAGE_FIGURES, seriesOfFigure } from '~wire/usage-series.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type RateLimitsProps = { instance: Instance | null; figure: FigureName | undefined };

/** The limits of the devices behind a chart, as they are configured and in the chart's unit. */
export function RateLimits({ instance, figure }: RateLimitsProps) {
  if (figure === undefined) return null;
  const directions: string[] = seriesOfFigure(figure).map((name) => FIGURE_SERIES[name].label);
  const limits = (instance?.rateLimits ?? [])
    .filter(({ direction }) => directions.includes(direction))
    .map(({ device, direction, value }) => {
      const rate = parseRateLimit(value, figure === 'network' ? 'nic' : 'disk');
      const converted = rate === undefined ? '' : ` (${formatUsage('bytesPerSecond', rate)})`;
      return `${value}${converted} ${direction} on ${device}`;
    });
  if (limits.length === 0) return null;
  return (
    <p className="order-last w-full text-sm text-soft">
      {USAGE_FIGURES[figure].label} limit: <UntrustedText text={limits.join(', ')} />
    </p>
  );
}
