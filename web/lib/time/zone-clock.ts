import { DAY_MS } from '~domain/time.ts';
import { type Zone, zoneOffsetMs } from './instant.ts';

/**
 * Returns the zero, one or two instants at which a local time occurs in `zone`, in order. `clockMs` is the
 * local time encoded as UTC.
 */
export function instantsOf(clockMs: number, zone: Zone): number[] {
  // No zone changes its offset twice within two days.
  const offsets = [clockMs - DAY_MS, clockMs + DAY_MS].map((nearMs) => zoneOffsetMs(nearMs, zone));
  return [...new Set(offsets.map((offsetMs) => clockMs - offsetMs))]
    .filter((atMs) => atMs + zoneOffsetMs(atMs, zone) === clockMs)
    .toSorted((a, b) => a - b);
}
