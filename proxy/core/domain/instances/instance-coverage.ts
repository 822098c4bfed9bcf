/** Describes the limits of instance monitoring, for the verdict and the instance lists. */

import type { SlowPolls } from '#core/wire/snapshot.ts';
import { formatPreciseDuration } from '../text/duration.ts';

/** The event socket normally reconnects within a second or two, which is not worth a message. */
const RECONNECT_GRACE_MS = 10_000;
/** Above this interval, a stop without an event may not be found within 2 minutes. */
const LONG_INTERVAL_MS = 90_000;
/** The interval varies with each response, so it is rounded up to keep the text steady. */
const ROUNDING_MS = 30_000;

const formatInterval = ({ everyMs }: SlowPolls['instances']): string =>
  formatPreciseDuration(Math.ceil(everyMs / ROUNDING_MS) * ROUNDING_MS);

/** Returns null unless the instance list is readable and instances or their events are missing. */
export function describeReducedCoverage({ instances, events }: SlowPolls, nowMs: number): string | null {
  if (instances.status !== 'ok') return null;
  if (instances.failure !== null) return 'Some instances could not be read.';
  const checked = `checked only every ${formatInterval(instances)}`;
  if (events.status === 'ok')
    return events.failure === null ? null : `Instances outside the default project are ${checked}.`;
  const isDisconnected = nowMs - (events.failingSinceMs ?? nowMs) > RECONNECT_GRACE_MS;
  return isDisconnected ? `Events are unavailable, so instances are ${checked}.` : null;
}

export const describeLongInterval = ({ instances }: SlowPolls): string | null =>
  instances.everyMs > LONG_INTERVAL_MS
    ? `This list is reloaded about every ${formatInterval(instances)}. A stop without an event can take that long to appear.`
    : null;
