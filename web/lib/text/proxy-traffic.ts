import { formatUsage } from './usage-units.ts';

export const PROXY_NOTE =
  'The traffic is incomplete, because the server does not count that of a proxy device.';

/** Less is only the chatter of an idle NIC. */
const MIN_BYTES_PER_SECOND = 1024;

export const formatPartialTraffic = (bytesPerSecond: number): string =>
  bytesPerSecond < MIN_BYTES_PER_SECOND
    ? 'incomplete'
    : `≥\u00a0${formatUsage('bytesPerSecond', bytesPerSecond)}`;
