import { formatPreciseDuration } from '~domain/text/duration.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '~domain/time.ts';
import type { InstanceDowntime } from '~wire/maintenance-run.ts';

export function formatDowntime({
  downtimeMs,
  isExact,
}: Pick<InstanceDowntime, 'downtimeMs' | 'isExact'>): string {
  if (downtimeMs === null) return 'Not observed';
  if (downtimeMs === 0) return isExact ? 'None' : 'None observed';
  if (isExact) return formatPreciseDuration(downtimeMs);
  // Durations are formatted rounded down, which would make an upper bound false.
  const unitMs = downtimeMs <= HOUR_MS ? SECOND_MS : downtimeMs <= 24 * HOUR_MS ? MINUTE_MS : HOUR_MS;
  return `At most ${formatPreciseDuration(Math.ceil(downtimeMs / unitMs) * unitMs)}`;
}
