import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../time.ts';

/**
 * Formats a duration with one or two units: `12 s`, `4 min`, `3 h 12 min`, `41 d 2 h`. Rounds down, and
 * treats negative values as zero.
 */
export function formatDuration(ms: number): string {
  const rest = Math.max(0, ms);
  if (rest < MINUTE_MS) return `${Math.floor(rest / SECOND_MS)} s`;
  if (rest < HOUR_MS) return `${Math.floor(rest / MINUTE_MS)} min`;
  if (rest < DAY_MS) return pair(rest, HOUR_MS, 'h', MINUTE_MS, 'min');
  return pair(rest, DAY_MS, 'd', HOUR_MS, 'h');
}

/** Like `formatDuration`, but includes seconds for durations under an hour: `7 min 12 s`. */
export function formatPreciseDuration(ms: number): string {
  if (ms > 0 && ms < SECOND_MS) return 'less than 1 s';
  return ms >= MINUTE_MS && ms < HOUR_MS ? pair(ms, MINUTE_MS, 'min', SECOND_MS, 's') : formatDuration(ms);
}

function pair(ms: number, unit: number, name: string, subunit: number, subname: string): string {
  const minor = Math.floor((ms % unit) / subunit);
  const major = `${Math.floor(ms / unit)} ${name}`;
  return minor === 0 ? major : `${major} ${minor} ${subname}`;
}
