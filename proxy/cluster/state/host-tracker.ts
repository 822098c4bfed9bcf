/** Tracks the daemon process, kernel and boot time of one member. */
import os from 'node:os';
import { bootedAtMs } from '../../domain/instances/instance-expectation.ts';
import type { ServerFacts } from '../../wire/detail.ts';
import type { HostIdentity } from '../../wire/host.ts';
import type { Member, SnapshotFrame } from '../../wire/snapshot.ts';
import type { CachedPart } from './part.ts';

/** The computed boot time varies this much because of clock skew and response latency. */
const BOOT_TOLERANCE_MS = 10_000;
/** How long a daemon restart is withheld while the uptime, which could prove a reboot, is unread. */
const UPTIME_TIMEOUT_MS = 60_000;

export type HostTracker = (
  member: Member,
  server: CachedPart<ServerFacts>,
  frame: SnapshotFrame,
) => HostIdentity | undefined;

/** Returns null unless Rollcall runs directly on `member`, because an instance has an uptime of its own. */
export const machineBootAtMs = (
  member: Member,
  { cluster: { ownHost }, observedAtMs }: SnapshotFrame,
): number | null =>
  ownHost?.member === member.server_name && ownHost.instance === undefined
    ? Math.round(observedAtMs - os.uptime() * 1000)
    : null;

/** `stored` is the member as history last recorded it. The result is the same object until it changes. */
export function createHostTracker(stored?: Member): HostTracker {
  let host = stored?.host;
  /** The last time at which `host` was known to be correct. */
  let confirmedAtMs =
    (stored?.probe.state === 'answering' ? stored.probe.observedAtMs : stored?.probe.since.atMs) ?? 0;
  let noticedAtMs: number | undefined;

  return (member, { value: server, part }, frame) => {
    if (server === null || part.observedAtMs === null) return host;
    const { server_pid: pid, kernel_version: kernel } = server;
    const { stateAtMs } = member.vitals;
    const hasUptime = frame.rings.state.status !== 'unsupported';
    const bootAtMs = hasUptime ? bootedAtMs(member) : machineBootAtMs(member, frame);
    host ??= { pid, kernel, bootAtMs };

    // A paused virtual machine also moves the computed boot time, but not past the previous observation.
    const hasRebooted =
      bootAtMs !== null &&
      host.bootAtMs !== null &&
      bootAtMs > host.bootAtMs + BOOT_TOLERANCE_MS &&
      bootAtMs > confirmedAtMs - BOOT_TOLERANCE_MS;
    const hasRestarted = pid !== host.pid || kernel !== host.kernel;

    if (!hasRebooted && !hasRestarted) {
      if (host.bootAtMs === null && bootAtMs !== null) host = { ...host, bootAtMs };
      // A daemon can get the same process ID after a reboot, so only the uptime confirms the boot time.
      confirmedAtMs = (hasUptime ? stateAtMs : part.observedAtMs) ?? confirmedAtMs;
      return host;
    }

    noticedAtMs ??= part.observedAtMs;
    const isUptimeDue = hasUptime && !hasRebooted && (stateAtMs ?? 0) < noticedAtMs;
    if (isUptimeDue && frame.observedAtMs - noticedAtMs < UPTIME_TIMEOUT_MS) return host;
    host = {
      pid,
      kernel,
      bootAtMs: hasRebooted ? bootAtMs : host.bootAtMs,
      ...(confirmedAtMs < frame.watchedSinceMs && { changedAfterMs: confirmedAtMs }),
    };
    if (!isUptimeDue) confirmedAtMs = part.observedAtMs;
    noticedAtMs = undefined;
    return host;
  };
}
