import type { ChannelState } from '#core/wire/alerts.ts';

/** A delivery to one recipient does not end the `problem` of another. */
export const isChannelFailing = ({ problem, warning, lastError, lastDeliveredAtMs }: ChannelState): boolean =>
  problem !== (warning ?? null) || (lastError?.atMs ?? -Infinity) > (lastDeliveredAtMs ?? -Infinity);
