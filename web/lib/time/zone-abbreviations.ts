/** Recognizes the abbreviation that a host in a time zone prints. Hosts take it from tzdata, which browsers lack. */

import { HOUR_MS } from '~domain/time.ts';
import { type Zone, zoneOffsetMs } from './instant.ts';

/** These locales have the abbreviations of the zones in their regions, which is what a host there prints. */
const ABBREVIATING_LOCALES = [
  'en-US',
  'en-CA',
  'en-AU',
  'en-IN',
  'en-IE',
  'en-ZA',
  'en-SG',
  'en-HK',
  'ja-JP',
];

/** The abbreviations of tzdata 2025b that none of those locales has, with their offset in hours and their zones. */
const OTHER_ABBREVIATIONS: readonly (readonly [name: string, hours: number, ...zones: string[]])[] = [
  ['CDT', -4, 'America/Havana'],
  ['CHST', 10, 'Pacific/Guam'],
  ['CST', -5, 'America/Havana'],
  ['CST', 8, 'Asia/Shanghai', 'Asia/Taipei'],
  ['HDT', -9, 'America/Adak'],
  ['HST', -10, 'America/Adak'],
  ['IDT', 3, 'Asia/Jerusalem'],
  ['IST', 2, 'Asia/Jerusalem'],
  ['KST', 9, 'Asia/Seoul'],
  ['MSK', 3, 'Europe/Moscow', 'Europe/Kirov', 'Europe/Volgograd'],
  ['MST', -7, 'America/Mazatlan', 'America/Whitehorse'],
  ['PKT', 5, 'Asia/Karachi'],
  ['PST', 8, 'Asia/Manila'],
  ['SST', -11, 'Pacific/Pago_Pago'],
  ['WIB', 7, 'Asia/Jakarta'],
  ['WIT', 9, 'Asia/Jayapura'],
  ['WITA', 8, 'Asia/Makassar'],
];

const nameOf = (
  zone: Zone,
  atMs: number,
  locale: string,
  timeZoneName: 'short' | 'long',
): string | undefined =>
  new Intl.DateTimeFormat(locale, { timeZone: zone === 'local' ? undefined : zone, timeZoneName })
    .formatToParts(atMs)
    .find(({ type }) => type === 'timeZoneName')?.value;

export function isAbbreviationOf(zone: Zone, text: string, atMs: number): boolean {
  const name = text.toUpperCase();
  if (ABBREVIATING_LOCALES.some((locale) => nameOf(zone, atMs, locale, 'short') === name)) return true;
  // Zones with the same long name, such as Shanghai, Macau and the alias PRC, share their abbreviation.
  const isLikeOwn = (other: Zone): boolean =>
    nameOf(other, atMs, 'en-US', 'long') === nameOf(zone, atMs, 'en-US', 'long');
  return OTHER_ABBREVIATIONS.some(
    ([known, hours, ...zones]) =>
      known === name && hours * HOUR_MS === zoneOffsetMs(atMs, zone) && zones.some(isLikeOwn),
  );
}
