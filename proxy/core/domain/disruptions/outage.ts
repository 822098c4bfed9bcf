/** The part of a disruption that follows the host: when it was lost, when it returned and whether it rebooted. */

import type { Disruption, Outage } from '#core/wire/disruption.ts';
import type { Member, Probe, Since } from '#core/wire/snapshot.ts';
import { hasNoRoute, isPartitioned, isSilence, shapeOf } from '../members/member-status.ts';
import { DETECTION_MS } from '../members/reboot.ts';
import { MINUTE_MS } from '../time.ts';
import { GRACE_MS } from './grace.ts';
import type { MemberObservation } from './observation.ts';

/** Hosts that get their power back together boot this far apart, depending on their firmware. */
const BOOT_SPREAD_MS = 2 * MINUTE_MS;

/** A rejected or changed certificate is a response from a healthy daemon. */
export const failsProbe = ({ state, failure }: Probe): boolean =>
  state === 'silent' ||
  (state === 'wrong' && failure?.kind !== 'untrusted' && failure?.kind !== 'pin-mismatch');

export const isAway = ({ probe, status }: Member): boolean =>
  failsProbe(probe) || isPartitioned({ probe }) || status === 'Offline';

/** Returns when the member shut down in order, unless it has responded since. */
export const shutDownAtOf = (disruption: Disruption | undefined): number | undefined =>
  disruption?.outage?.backAtMs === null ? disruption.outage.shutDownAtMs : undefined;

/** A daemon that is shutting down rejects heartbeats, so one that has become Online is not. */
export const hasRejoinedSince = ({ status, statusSince }: Member, sinceMs: number): boolean =>
  status === 'Online' && statusSince.witnessed && statusSince.atMs > sinceMs + GRACE_MS.lateEvent;

export const wasAccepted = (failure: Probe['failure'] | undefined): boolean =>
  failure?.kind === 'tls-timeout' || failure?.wasSent === true;

/** Whether not even the host's kernel accepts a connection. */
export const isHostSilent = ({ disruption, probe: { failure } }: Member): boolean =>
  disruption?.outage?.contact === 'silent' && isSilence(failure) && !wasAccepted(failure);

/** Whether the daemon still responds while it shuts down. In its last moments, it responds with errors. */
export const isStopping = (outage: Outage | undefined, { state, since }: Probe, nowMs: number): boolean =>
  outage?.shutDownAtMs !== undefined &&
  outage.backAtMs === null &&
  (outage.contact === 'responding' ||
    (outage.contact === 'unknown' && state === 'wrong' && nowMs - since.atMs < GRACE_MS.start));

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

/**
 * The kernel accepts connections for a daemon that hangs, so its host is up until that ends. One probe does not
 * prove the end, because it can lose a packet or run late.
 */
function silenceAfterHang(
  unacceptedAtMs: number | undefined,
  { member: { probe }, previous, followsGap, nowMs }: MemberObservation,
): Partial<Pick<Outage, 'silentSince' | 'unacceptedAtMs'>> {
  if (wasAccepted(probe.failure)) return {};
  if (unacceptedAtMs !== undefined && previous?.probe.state === 'silent') {
    const isConfirmed = probe.observedAtMs !== previous.probe.observedAtMs;
    return isConfirmed ? { silentSince: { atMs: unacceptedAtMs, witnessed: true } } : { unacceptedAtMs };
  }
  if (previous?.probe.failure?.kind !== 'tls-timeout') return {};
  // After a data gap, the time is only an upper bound, and the last response stays the lower one.
  return followsGap ? { silentSince: { atMs: nowMs, witnessed: false } } : { unacceptedAtMs: nowMs };
}

function withFailedProbe(outage: Outage, observed: MemberObservation): Outage {
  const { member, previous, followsGap, seenAtMs, nowMs } = observed;
  const { failure, since } = member.probe;
  const { acceptingAtMs, unacceptedAtMs, ...rest } = outage;
  const next: Outage = { ...rest, backAtMs: null, ...(observed.isHeard && { wasHeard: true }) };
  // The host can have rebooted during the data gap.
  if (followsGap && outage.contact === 'refusing') next.contact = 'unknown';
  if (outage.contact === 'responding') {
    next.contact = 'unknown';
    next.lastSeenAtMs = since.witnessed ? since.atMs : seenAtMs;
  }
  if (isStarting(next, failure)) return { ...next, acceptingAtMs: acceptingAtMs ?? nowMs };
  if (isSilence(failure)) {
    // A daemon can fail long before its host does.
    const wasRefusing = outage.contact === 'refusing' || previous?.probe.failure?.kind === 'refused';
    Object.assign(next, silenceAfterHang(unacceptedAtMs, observed));
    if (outage.contact === 'booting' && outage.silentSince !== null) next.silentAgainAtMs = nowMs;
    next.silentSince ??= wasRefusing ? { atMs: nowMs, witnessed: !followsGap } : since;
    next.contact = 'silent';
  } else if (failure?.kind === 'refused') {
    const hasBooted = (observed.localBootAtMs ?? 0) > next.lastSeenAtMs;
    const wasDark = outage.contact === 'silent' && !wasAccepted(previous?.probe.failure);
    next.refusingAtMs ??= nowMs;
    if (wasDark && !followsGap) next.bootingAtMs = nowMs;
    if (next.silentSince !== null || hasBooted) next.contact = 'booting';
    else if (since.witnessed && nowMs - since.atMs < DETECTION_MS) next.contact = 'refusing';
  }
  return next;
}

/** Returns the outage of a member that responds while it shuts down, or undefined if it does not. */
function whileStopping(last: Outage | undefined, observed: MemberObservation): Outage | undefined {
  const { member, restart, followsGap, nowMs } = observed;
  if (member.probe.state !== 'answering' || restart !== null) return undefined;
  const open = last?.backAtMs === null ? last : undefined;
  // An evacuation marks its stops in the same way.
  if (shapeOf(member.status) === 'evacuated' && open?.shutDownAtMs === undefined) return undefined;
  if (open !== undefined && open.contact !== 'responding') {
    // A probe can fail while the daemon hands over its database role. After any other failure, the member is back.
    const hasExited = open.contact === 'refusing' || open.contact === 'booting';
    if (hasExited || followsGap || nowMs - open.lastSeenAtMs >= DETECTION_MS) return undefined;
  }
  // A daemon that turns out to be the same process can have been shutting down all along.
  const hasSurvived = last?.rebooted === false && !last.restarted;
  const atMs = observed.stoppingSince(hasSurvived ? last.since.atMs - 1 : (last?.backAtMs ?? 0));
  if (atMs === null) return undefined;
  const outage =
    last && atMs <= (last.backAtMs ?? Infinity) ? last : begin({ atMs, witnessed: true }, atMs, false);
  const shutDownAtMs = outage.shutDownAtMs ?? Math.min(atMs, outage.since.atMs);
  return {
    ...outage,
    contact: 'responding',
    silentSince: null,
    backAtMs: null,
    rebooted: null,
    shutDownAtMs,
  };
}

/** Follows the probe and the status. */
function follow(
  before: Disruption | undefined,
  outage: Outage | undefined,
  observed: MemberObservation,
  planned: boolean,
): Outage | undefined {
  const { member, restart, seenAtMs, nowMs } = observed;
  const { probe, statusSince } = member;
  const isRecent = before?.phase === 'away' || before?.phase === 'starting';
  if (failsProbe(probe)) {
    // Two outages are one if nothing was learned about the host between them.
    const isSame =
      outage &&
      (outage.backAtMs === null || (isRecent && outage.rebooted === null && before.quietAtMs === null));
    return withFailedProbe(isSame ? outage : begin(probe.since, seenAtMs, planned), observed);
  }
  // The cluster can report a short outage after it has ended.
  if (isAway(member) && !(outage && (isRecent || outage.backAtMs === null)))
    return begin(probe.database?.since ?? statusSince, seenAtMs, planned);
  if (outage?.backAtMs !== null) return outage;
  // No probe has failed if the whole absence fell into a data gap.
  if (outage.contact !== 'responding')
    return { ...outage, backAtMs: probe.since.atMs >= outage.since.atMs ? probe.since.atMs : nowMs };
  const { shutDownAtMs, ...rest } = outage;
  if (shutDownAtMs !== undefined && restart !== null)
    return { ...outage, contact: 'unknown', backAtMs: nowMs };
  // The same daemon still responds, so it has not shut down after all.
  return isAway(member) ? rest : { ...rest, backAtMs: nowMs };
}

/** A restart that no known outage covers was too short to observe, or fell into a data gap. */
function withRestart(
  last: Outage | undefined,
  observed: MemberObservation,
  planned: boolean,
): Outage | undefined {
  const { member, restart, nowMs } = observed;
  if (restart === null) return last;
  // Without a route, the outage was dated by the status, and the daemon stopped responding at some time before that.
  const isUnprobed = last?.contact === 'responding' && last.backAtMs !== null && hasNoRoute(member.probe);
  const outage: Outage | undefined = isUnprobed
    ? { ...last, contact: 'unknown', since: { ...last.since, witnessed: false } }
    : last;
  const { afterMs, bootAtMs } = restart;
  const earliestMs = bootAtMs === null ? afterMs : Math.max(afterMs, bootAtMs - DETECTION_MS);
  const isCovered = outage && outage.contact !== 'responding' && earliestMs < (outage.backAtMs ?? Infinity);
  const covering: Outage = isCovered
    ? outage
    : { ...begin({ atMs: nowMs, witnessed: false }, afterMs, planned), contact: 'unknown', backAtMs: nowMs };
  if (bootAtMs === null) return { ...covering, restarted: true };
  // The status is then the only sign that the host was silent before its boot.
  const wasOffline = hasNoRoute(member.probe) && covering.since.atMs < bootAtMs;
  const silentSince = covering.silentSince ?? (wasOffline ? covering.since : null);
  return { ...covering, silentSince, restarted: true, rebooted: true, bootAtMs };
}

/** Rollcall's last write dates a power failure that it shared. */
function withCrash(outage: Outage, { crash, localBootAtMs }: MemberObservation): Outage {
  if (crash === null || outage.withRollcall || outage.lastSeenAtMs > crash.atMs) return outage;
  const { atMs, isOwnHost, ownBootAtMs } = crash;
  const earliestBootMs = isOwnHost ? atMs : Math.max(atMs, (ownBootAtMs ?? Infinity) - BOOT_SPREAD_MS);
  const hasBootedToo =
    (outage.bootAtMs ?? localBootAtMs ?? 0) >= earliestBootMs && (isOwnHost || outage.lastSeenAtMs === atMs);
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

/** Rollcall knows of its own host's boot before the first probe, and before the daemon reports the uptime. */
function withOwnBoot(
  last: Outage | undefined,
  { bootedAfterMs, nowMs }: MemberObservation,
  planned: boolean,
): Outage | undefined {
  if (bootedAfterMs === null) return last;
  const outage =
    last?.backAtMs === null ? last : begin({ atMs: nowMs, witnessed: false }, bootedAfterMs, planned);
  return { ...outage, contact: 'booting', bootingAtMs: nowMs };
}

/** `planned` applies to an outage that begins with this observation. */
export function nextOutage(
  before: Disruption | undefined,
  observed: MemberObservation,
  planned: boolean,
): Outage | undefined {
  const last = withOwnBoot(before?.outage, observed, planned);
  if (!observed.isProbed) return last;
  const followed = whileStopping(last, observed) ?? follow(before, last, observed, planned);
  const found = withRestart(followed, observed, planned);
  if (found === undefined) return undefined;
  const outage = withShutdown(found, found.since.atMs !== before?.outage?.since.atMs, observed);
  const hasStayedUp = outage.rebooted === null && (observed.uptimeAtMs ?? 0) >= (outage.backAtMs ?? Infinity);
  return withCrash(hasStayedUp ? { ...outage, rebooted: false } : outage, observed);
}
