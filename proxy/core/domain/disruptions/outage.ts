/** The part of a disruption that follows the host: when it was lost, when it returned and whether it rebooted. */

import type { Disruption, Outage } from '../../wire/disruption.ts';
import type { Member, Probe, Since } from '../../wire/snapshot.ts';
import { isPartitioned, isSilence } from '../members/member-status.ts';
import { DETECTION_MS } from '../members/reboot.ts';
import { MINUTE_MS } from '../time.ts';
import type { MemberObservation } from './observation.ts';

/** Hosts that get their power back together boot this far apart, depending on their firmware. */
const BOOT_SPREAD_MS = 2 * MINUTE_MS;

/** A rejected or changed certificate is a response from a healthy daemon. */
export const failsProbe = ({ state, failure }: Probe): boolean =>
  state === 'silent' ||
  (state === 'wrong' && failure?.kind !== 'untrusted' && failure?.kind !== 'pin-mismatch');

export const isAway = ({ probe, status }: Member): boolean =>
  failsProbe(probe) || isPartitioned({ probe }) || status === 'Offline' || status === 'Blocked';

/** Returns when the member shut down in order, unless it has responded since. */
export const shutDownAtOf = (disruption: Disruption | undefined): number | undefined =>
  disruption?.outage?.backAtMs === null ? disruption.outage.shutDownAtMs : undefined;

/** Whether only the daemon went down, which leaves its instances running. */
export const isDaemonOnly = (outage: Outage | undefined): boolean =>
  outage?.contact === 'refusing' && outage.rebooted !== true && outage.shutDownAtMs === undefined;

/** A daemon that starts accepts connections at once, but responds only when the cluster has quorum. */
export const isStarting = (outage: Outage | undefined, failure: Probe['failure']): boolean =>
  failure?.wasSent === true && (outage?.contact === 'refusing' || outage?.contact === 'booting');

const begin = (since: Since, lastSeenAtMs: number, planned: boolean): Outage => ({
  since,
  lastSeenAtMs,
  contact: 'responding',
  silentSince: null,
  backAtMs: null,
  restarted: false,
  rebooted: null,
  bootAtMs: null,
  planned,
  withRollcall: false,
});

function withFailedProbe(outage: Outage, observed: MemberObservation): Outage {
  const { member, previous, followsGap, seenAtMs, nowMs } = observed;
  const { failure, since } = member.probe;
  const next: Outage = { ...outage, backAtMs: null };
  // The host can have rebooted during the data gap.
  if (followsGap && outage.contact === 'refusing') next.contact = 'unknown';
  if (outage.contact === 'responding') {
    next.contact = 'unknown';
    next.lastSeenAtMs = since.witnessed ? since.atMs : seenAtMs;
  }
  if (isStarting(next, failure)) return next;
  if (isSilence(failure)) {
    // A daemon can fail long before its host does.
    const wasRefusing = outage.contact === 'refusing' || previous?.probe.failure?.kind === 'refused';
    // The kernel accepts connections for a daemon that hangs, so its host was still up.
    if (previous?.probe.failure?.kind === 'tls-timeout' && failure?.kind !== 'tls-timeout')
      next.silentSince = { atMs: nowMs, witnessed: !followsGap };
    next.silentSince ??= wasRefusing ? { atMs: nowMs, witnessed: !followsGap } : since;
    next.contact = 'silent';
  } else if (failure?.kind === 'refused') {
    const hasBooted = (observed.localBootAtMs ?? 0) > next.lastSeenAtMs;
    if (next.silentSince !== null || hasBooted) next.contact = 'booting';
    else if (since.witnessed && nowMs - since.atMs < DETECTION_MS) next.contact = 'refusing';
  }
  return next;
}

/** Follows the probe and the status. */
function follow(
  before: Disruption | undefined,
  observed: MemberObservation,
  planned: boolean,
): Outage | undefined {
  const { member, seenAtMs, nowMs } = observed;
  const { probe, statusSince } = member;
  const outage = before?.outage;
  const isRecent = before?.phase === 'away' || before?.phase === 'starting';
  if (failsProbe(probe)) {
    // Two outages are one if nothing was learned about the host between them.
    const isSame =
      outage &&
      (outage.backAtMs === null || (isRecent && outage.rebooted === null && before.quietAtMs === null));
    return withFailedProbe(isSame ? outage : begin(probe.since, seenAtMs, planned), observed);
  }
  // The cluster can report a short outage after it has ended.
  if (isAway(member) && !(outage && isRecent))
    return begin(probe.database?.since ?? statusSince, seenAtMs, planned);
  if (outage?.backAtMs !== null) return outage;
  if (outage.contact !== 'responding') return { ...outage, backAtMs: probe.since.atMs };
  return isAway(member) ? outage : { ...outage, backAtMs: nowMs };
}

/** A restart that no known outage covers was too short to observe, or fell into a data gap. */
function withRestart(
  outage: Outage | undefined,
  observed: MemberObservation,
  planned: boolean,
): Outage | undefined {
  const { restart, nowMs } = observed;
  if (restart === null) return outage;
  const { afterMs, bootAtMs } = restart;
  const earliestMs = bootAtMs === null ? afterMs : Math.max(afterMs, bootAtMs - DETECTION_MS);
  const isCovered = outage && outage.contact !== 'responding' && earliestMs < (outage.backAtMs ?? Infinity);
  const covering: Outage = isCovered
    ? outage
    : { ...begin({ atMs: nowMs, witnessed: false }, afterMs, planned), contact: 'unknown', backAtMs: nowMs };
  return { ...covering, restarted: true, ...(bootAtMs !== null && { rebooted: true, bootAtMs }) };
}

/** Rollcall's last write dates a power failure that it shared. */
function withCrash(outage: Outage, { crash }: MemberObservation): Outage {
  if (crash === null || outage.withRollcall || outage.lastSeenAtMs > crash.atMs) return outage;
  const { atMs, isOwnHost, ownBootAtMs } = crash;
  const earliestBootMs = isOwnHost ? atMs : Math.max(atMs, (ownBootAtMs ?? Infinity) - BOOT_SPREAD_MS);
  const hasBootedToo =
    (outage.bootAtMs ?? 0) >= earliestBootMs && (isOwnHost || outage.lastSeenAtMs === atMs);
  // An instance that runs Rollcall can be healed while its old host is still down.
  if (!hasBootedToo && !(isOwnHost && outage.contact === 'silent' && outage.backAtMs === null)) return outage;
  return {
    ...outage,
    silentSince: { atMs, witnessed: true },
    withRollcall: hasBootedToo && outage.lastSeenAtMs === atMs,
  };
}

/** The last stop event can arrive after the first failed probe. */
function withShutdown(outage: Outage, isNew: boolean, observed: MemberObservation): Outage {
  const { shutDownAtMs, contact, backAtMs, since } = outage;
  if (shutDownAtMs !== undefined || contact === 'responding' || (backAtMs !== null && !isNew)) return outage;
  const atMs = observed.shutdownBefore(outage);
  return atMs === null ? outage : { ...outage, shutDownAtMs: Math.min(atMs, since.atMs) };
}

/** `planned` applies to an outage that begins with this observation. */
export function nextOutage(
  before: Disruption | undefined,
  observed: MemberObservation,
  planned: boolean,
): Outage | undefined {
  if (!observed.isProbed) return before?.outage;
  const found = withRestart(follow(before, observed, planned), observed, planned);
  if (found === undefined) return undefined;
  const outage = withShutdown(found, found.since.atMs !== before?.outage?.since.atMs, observed);
  const hasStayedUp = outage.rebooted === null && (observed.uptimeAtMs ?? 0) >= (outage.backAtMs ?? Infinity);
  return withCrash(hasStayedUp ? { ...outage, rebooted: false } : outage, observed);
}
