import type { Zone } from './instant.ts';

/** Returns a short label for a time zone, such as `UTC`, `local` or `Berlin`. */
export const zoneLabel = (zone: Zone): string =>
  zone === 'utc' ? 'UTC' : (zone.split('/').at(-1) ?? zone).replaceAll('_', ' ');

export const zoneTitle = (zone: Zone): string =>
  zone === 'local' ? 'Local time' : `Times in ${zone === 'utc' ? 'UTC' : zone}`;
