import type { Zone } from './instant.ts';

/** Returns a short label for a time zone, such as `UTC`, `local` or `Berlin`. */
export const zoneLabel = (zone: Zone): string =>
  zone === 'utc' ? 'UTC' : (zone.split('/').at(-1) ?? zone).replaceAll('_', ' ');
