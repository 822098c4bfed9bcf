import type { Level } from '~wire/verdict.ts';
import type { NightHours } from '#web/core/url/wall-settings.ts';
import { type Zone, formatClock } from '#web/lib/time/instant.ts';

/** The screen stays bright for this long after a change. */
const AWAKE_MS = 5 * 60_000;

/** The screen is not dimmed while any cluster has one of these health levels. */
const BRIGHT_LEVELS: readonly Level[] = ['critical', 'unknown'];

/** Whether the local time in `zone` is within the night hours. The end is exclusive. */
export function isNight({ fromMin, toMin }: NightHours, nowMs: number, zone: Zone): boolean {
  const [hour = 0, minute = 0] = formatClock(nowMs, zone).split(':').map(Number);
  const min = hour * 60 + minute;
  return fromMin < toMin ? min >= fromMin && min < toMin : min >= fromMin || min < toMin;
}

type Dimming = {
  night: NightHours | null;
  zone: Zone;
  nowMs: number;
  levels: readonly Level[];
  changedAtMs: number | null;
};

/** The screen is dimmed at night, unless a cluster is critical or unknown or there was a recent change. */
export function isDimmed({ night, zone, nowMs, levels, changedAtMs }: Dimming): boolean {
  if (night === null || !isNight(night, nowMs, zone)) return false;
  if (levels.some((level) => BRIGHT_LEVELS.includes(level))) return false;
  return changedAtMs === null || nowMs - changedAtMs >= AWAKE_MS;
}
