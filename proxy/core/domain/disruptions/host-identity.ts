/** Finds restarts by comparing a member's daemon process, kernel and boot time with the previous ones. */

import type { HostIdentity } from '#core/wire/host.ts';
import { DETECTION_MS } from '../members/reboot.ts';
import type { Restart } from './observation.ts';

/** `daemonAtMs` and `uptimeAtMs` are when the process and the boot time were read. */
export type HostReading = { host: HostIdentity; daemonAtMs: number; uptimeAtMs: number | null };

/** `watchedSinceMs` is the start of this process. `host` stays the same object until it changes. */
export function compareHosts(
  known: HostReading | undefined,
  read: HostReading,
  watchedSinceMs: number,
): { known: HostReading; restart: Restart | null } {
  if (known === undefined) return { known: read, restart: null };
  const { pid, kernel, bootAtMs } = read.host;
  const times = { daemonAtMs: read.daemonAtMs, uptimeAtMs: read.uptimeAtMs ?? known.uptimeAtMs };
  const confirmedAtMs = known.uptimeAtMs ?? known.daemonAtMs;
  // The computed boot time varies with latency. A paused virtual machine moves it too, but not past the
  // previous reading. A daemon can get the same process ID after a reboot.
  const hasRebooted =
    (bootAtMs ?? 0) >
    Math.max((known.host.bootAtMs ?? Infinity) + DETECTION_MS, confirmedAtMs - DETECTION_MS);
  if (!hasRebooted && pid === known.host.pid && kernel === known.host.kernel) {
    const host = known.host.bootAtMs === null && bootAtMs !== null ? { ...known.host, bootAtMs } : known.host;
    return { known: { host, ...times }, restart: null };
  }
  const afterMs = hasRebooted ? confirmedAtMs : known.daemonAtMs;
  const host = {
    pid,
    kernel,
    bootAtMs: hasRebooted ? bootAtMs : known.host.bootAtMs,
    ...(afterMs < watchedSinceMs && { changedAfterMs: afterMs }),
  };
  return { known: { host, ...times }, restart: { afterMs, bootAtMs: hasRebooted ? bootAtMs : null } };
}
