/**
 * The only place that decides whether the cluster is being upgraded, and each member's part in that. The evidence is
 * the members' versions and the status Blocked.
 */

import type { Outage } from '#core/wire/disruption.ts';
import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Upgrade, UpgradeRole } from '#core/wire/upgrade.ts';
import { refusesConnections } from '../database/cut-off.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../database/reachability.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { isDaemonOnly, isHostSilent } from '../disruptions/outage.ts';
import { ELECTION_LIMIT_MS, UPGRADE_RESTART_MS } from '../server-timings.ts';
import { hasNoRoute, isSilence } from './member-status.ts';
import { isSkipped } from './upgrade-roles.ts';

/** Since LXD 5.21.4 and 6.4, the message of a Blocked member compares its version with the others. */
const NEWER = /\bis newer than\b/;
const OLDER = /\bis older than\b/;

/** Without a route, only LXD's list shows that a member has stopped serving for an upgrade. */
export const waitsUnprobed = ({ message, probe }: Member): boolean =>
  hasNoRoute(probe) && NEWER.test(message);

export type UpgradeObservation = {
  snapshot: ClusterSnapshot;
  /** The member as it was last decided, with its role. */
  previous(member: Member): Member | undefined;
  /** The version of the daemon that responds now. A probe keeps the last one when it gets none. */
  currentVersion(member: Member): string | null;
};

export type UpgradeDecision = { upgrade: Upgrade; roles: ReadonlyMap<Member, UpgradeRole | undefined> };

export const compareVersions = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

const responds = ({ probe }: Member): boolean => probe.state === 'answering' || hasNoRoute(probe);

/** A daemon that waits accepts connections, but responds to nothing. */
const accepts = (member: Member): boolean =>
  member.probe.state === 'silent' && isSilence(member.probe.failure) && !isHostSilent(member);

/** Whether only the daemon is down. In its last moments, it responds with errors or breaks connections. */
export function isRestarting(member: Member): boolean {
  const { outage } = member.disruption ?? {};
  const kind = member.probe.failure?.kind;
  if (responds(member) || outage?.shutDownAtMs !== undefined || outage?.silentSince) return false;
  return isDaemonOnly(outage) || kind === 'lxd-error' || kind === 'reset';
}

/** After a start of Rollcall, the probe results are those from history at first. */
export const areAllProbed = ({ members, watchedSinceMs }: ClusterSnapshot): boolean =>
  members.every(({ probe }) => (probe.observedAtMs ?? Infinity) >= watchedSinceMs);

/** What the reducer knows, as named facts. */
type Evidence = UpgradeObservation & {
  before: Upgrade | undefined;
  isLxd: boolean;
  /** The member list shows a mismatch. On LXD, no member has served requests with the newer version yet. */
  isListedMixed: boolean;
  /** The newer members of LXD serve requests, although it still lists them as Blocked. */
  isMigrated: boolean;
  /** The highest version that any member has reported, if some member has or had another. */
  newest: string | undefined;
  /** The members that respond with that version. */
  renewed: Member[];
  /** Two versions have been seen to work side by side. */
  isCompatible: boolean;
  /** Rollcall has no route to a member that is not Blocked, so no probe would show that it waits. */
  mayWaitUnseen: boolean;
};

/**
 * Whether a member of Incus waits with a version that none has reported. The versions of the others, which may
 * work side by side, are then all outdated.
 */
function hasUnseenVersion({ snapshot, previous }: UpgradeObservation): boolean {
  const { members, cluster } = snapshot;
  if (cluster.product !== 'incus' || members.every(({ status }) => status !== 'Blocked')) return false;
  const hasWaited = (member: Member): boolean =>
    previous(member)?.upgrade === 'waiting' || member.disruption?.outage?.acceptingAtMs !== undefined;
  const waiting = members.filter((each) => each.status === 'Online' && accepts(each) && hasWaited(each));
  const sinceMs = Math.min(...waiting.map(({ probe }) => probe.since.atMs));
  const hasFollower = members.some(({ probe }) => probe.state === 'answering' && probe.since.atMs > sinceMs);
  return waiting.length > 0 && !hasFollower;
}

function newestOf(
  before: Upgrade | undefined,
  { snapshot, previous, currentVersion }: UpgradeObservation,
): string | undefined {
  const versions = snapshot.members.flatMap((each) => {
    const current = currentVersion(each);
    // The last version of an unreachable member must not start an upgrade.
    return current === null && before === undefined
      ? []
      : [current ?? [], previous(each)?.probe.version ?? []].flat();
  });
  const known = [...new Set(versions)].toSorted(compareVersions);
  const hadUpgraded = snapshot.members.some((each) => previous(each)?.upgrade === 'upgraded');
  return known.length > 1 || hadUpgraded ? known.at(-1) : undefined;
}

/** Returns the members that LXD lists as newer, and that have responded with that version. */
function servingNewer({ snapshot: { members }, previous, currentVersion }: UpgradeObservation): Member[] {
  const older = new Set(members.flatMap(({ message, probe }) => (OLDER.test(message) ? probe.version : [])));
  return members.filter((member) => {
    const [last, version] = [previous(member), currentVersion(member)];
    if (last === undefined || !NEWER.test(member.message) || version === null || older.has(version))
      return false;
    // The list can show the new daemon while the last response is still that of the old one.
    const hasRespondedAgain = (member.probe.observedAtMs ?? 0) > (last.probe.observedAtMs ?? 0);
    return NEWER.test(last.message) && (last.upgrade === 'upgraded' || hasRespondedAgain);
  });
}

/**
 * LXD lists both sides as Blocked, unless they are Evacuated or Offline. Incus lists only the members with fewer API
 * extensions or an older schema. See `ToAPI` in lxd/db/node.go.
 */
function evidenceOf(before: Upgrade | undefined, observed: UpgradeObservation): Evidence {
  const { snapshot, previous, currentVersion } = observed;
  const { members, cluster, parts } = snapshot;
  const isLxd = cluster.product !== 'incus';
  const isUnseen = hasUnseenVersion(observed);
  const [serving] = servingNewer(observed);
  const newest = isUnseen ? undefined : (newestOf(before, observed) ?? serving?.probe.version ?? undefined);
  const wasLxdBlocked = isLxd && before !== undefined && before.blockedAtMs !== null;
  // A member that is listed as older shows that the next upgrade has begun.
  const wasMigrated =
    wasLxdBlocked &&
    members.some((each) => NEWER.test(each.message) && previous(each)?.upgrade === 'upgraded') &&
    !members.some(({ message }) => OLDER.test(message));
  const isMigrated = serving !== undefined || wasMigrated;
  const renewed = newest === undefined ? [] : members.filter((each) => currentVersion(each) === newest);
  const renewedAtMs = Math.min(...renewed.map(({ probe }) => probe.since.atMs));
  const isListed = (status: string): boolean => members.some((each) => each.status === status);
  // A list that was read before the migration can arrive after it.
  const isListContradicted =
    wasLxdBlocked &&
    before.phase === 'starting' &&
    members.every((each) => !OLDER.test(each.message) || renewed.includes(each));
  const isListOutdated =
    isLxd && renewed.length > 0 && (renewedAtMs >= (parts.members.observedAtMs ?? 0) || isListContradicted);
  // The last daemon can be replaced between two probes, so an older response proves nothing.
  const isOldSeenSince = members
    .filter((each) => !(wasLxdBlocked && isSkipped(each)))
    .some(
      (each) => (currentVersion(each) ?? newest) !== newest && (each.probe.observedAtMs ?? 0) > renewedAtMs,
    );
  const wasCompatible =
    before?.phase === 'working' && members.some((each) => previous(each)?.upgrade === 'upgraded');
  return {
    ...observed,
    before,
    isLxd,
    isListedMixed: isListed('Blocked') && !(isLxd && isListed('Online')) && !isListOutdated && !isMigrated,
    isMigrated,
    newest,
    renewed,
    isCompatible: !isUnseen && (isOldSeenSince || wasCompatible),
    mayWaitUnseen: members.some(({ status, probe }) => status === 'Online' && hasNoRoute(probe)),
  };
}

/** The member's version according to the list. On Incus, that is only a hint: it counts API extensions. */
function listedAs(
  { status, message }: Member,
  { isLxd, isListedMixed }: Evidence,
): 'newer' | 'older' | undefined {
  if (!isListedMixed) return undefined;
  if (isLxd) return NEWER.test(message) ? 'newer' : OLDER.test(message) ? 'older' : undefined;
  return status === 'Blocked' ? 'older' : status === 'Online' ? 'newer' : undefined;
}

/** The list can show a new daemon before it accepts connections. One that refuses them again has exited. */
function hasExited(member: Member, last: Member | undefined): boolean {
  if (last === undefined || !NEWER.test(last.message) || !refusesConnections(member)) return false;
  const hasNeverAccepted = last.upgrade === 'waiting' && refusesConnections(last);
  return !hasNeverAccepted;
}

const hidesBlocked = ({ status }: Member): boolean => status === 'Evacuated' || status === 'Offline';

/** Whether the member's daemon is the newer version, and has not served a request yet. */
function isWaiting(member: Member, evidence: Evidence): boolean {
  const { previous, currentVersion, isLxd, isListedMixed, isCompatible, snapshot } = evidence;
  const [listed, role] = [listedAs(member, evidence), previous(member)?.upgrade];
  if (isLxd && listed === 'newer') return !isHostSilent(member) && !hasExited(member, previous(member));
  // Without a leader, LXD 6 responds only to a request that does not return the version.
  if (responds(member))
    return role === 'waiting' && currentVersion(member) === null && !hasNoRoute(member.probe);
  if (!accepts(member) || isCompatible) return false;
  if (role === 'waiting' || listed === 'newer') return true;
  // A daemon that waits has heartbeats. One without them hangs, if another member explains the mismatch.
  const isHung = member.status === 'Offline' && member.disruption?.outage?.acceptingAtMs === undefined;
  if (isHung && snapshot.members.some((each) => isLxd && listedAs(each, evidence) === 'newer')) return false;
  // A list from before the restart also hides Blocked.
  const hasList = snapshot.parts.members.status === 'ok';
  if (role === undefined || (role === 'outdated' && member.status === 'Evacuated'))
    return listed === undefined && ((isListedMixed && hasList) || isRestarting(member));
  return role === 'restarting' && (listed === undefined || !hasList);
}

/** Whether a member whose status hides its version has not changed since another one began to wait. */
function isUntouched(member: Member, { before, snapshot }: Evidence): boolean {
  const { probe } = member;
  const beganAtMs = before?.phase === 'waiting' ? before.since.atMs : snapshot.observedAtMs;
  if (!hidesBlocked(member) || hasNoRoute(probe)) return false;
  return probe.state === 'silent' ? probe.version !== null && probe.since.atMs < beganAtMs : true;
}

function isOutdated(member: Member, evidence: Evidence): boolean {
  const { previous, isLxd, newest } = evidence;
  const [listed, role] = [listedAs(member, evidence), previous(member)?.upgrade];
  if (isLxd && listed === 'older') return true;
  if (newest !== undefined && member.probe.version !== null && role !== 'waiting')
    return member.probe.version !== newest;
  if (listed === 'newer' && hasNoRoute(member.probe)) return false;
  return listed === 'older' || role === 'outdated' || role === 'restarting';
}

/** Returns the role of a member that does not wait. */
function roleOf(member: Member, evidence: Evidence, isAnyWaiting: boolean): UpgradeRole | undefined {
  const { renewed, isLxd, isListedMixed, isMigrated, previous } = evidence;
  const isRenewed = renewed.includes(member) && !(isLxd && isListedMixed);
  if (isRenewed || (isMigrated && NEWER.test(member.message))) return 'upgraded';
  // Without a route, only the mismatch that remains shows that a member was left behind.
  if (isLxd && hasNoRoute(member.probe) && isSkipped(member)) return isMigrated ? 'outdated' : undefined;
  if (isOutdated(member, evidence) || (isAnyWaiting && isListedMixed && isUntouched(member, evidence)))
    return isRestarting(member) ? 'restarting' : 'outdated';
  return previous(member)?.upgrade === 'upgraded' ? 'upgraded' : undefined;
}

/** After a restart, a member is listed as Offline for a moment, and its resources and instances are read again. */
function isSettled({ snapshot, before }: Evidence): boolean {
  const { members, observedAtMs: nowMs } = snapshot;
  const quietMs = nowMs - (before?.progressAtMs ?? nowMs);
  const isOnItsWay = (member: Member): boolean =>
    responds(member)
      ? member.status === 'Offline' ||
        member.awaitsCheck === true ||
        (member.vitals.instances?.unknown ?? 0) > 0
      : accepts(member) && quietMs < GRACE_MS.start;
  return quietMs > ELECTION_LIMIT_MS || (isListReadable(snapshot) && !members.some(isOnItsWay));
}

const isListReadable = (snapshot: ClusterSnapshot): boolean =>
  isMemberListCurrent(snapshot, snapshot.observedAtMs) && !isDatabaseFailing(snapshot, snapshot.observedAtMs);

/** Returns the outage of each daemon that has just been restarted. */
const restartsOf = (members: readonly Member[], nowMs: number): Outage[] =>
  members.flatMap(({ disruption }) => {
    const { phase, outage } = disruption ?? {};
    const isRecent =
      (phase === 'away' || phase === 'starting') && nowMs - (outage?.since.atMs ?? 0) < UPGRADE_RESTART_MS;
    return outage && isRecent && isDaemonOnly(outage) && outage.since.witnessed ? outage : [];
  });

/**
 * Returns when each daemon stopped to be replaced. One that stayed down for long can have crashed before the upgrade,
 * and a member can have been cut off before its daemon stopped.
 */
const replacementsOf = (members: readonly Member[], nowMs: number): Since[] =>
  restartsOf(members, nowMs)
    .filter((each) => (each.acceptingAtMs ?? each.backAtMs ?? nowMs) - each.lastSeenAtMs <= GRACE_MS.start)
    .map(({ lastSeenAtMs }) => ({ atMs: lastSeenAtMs, witnessed: true }));

/** A member that waited has responded, or all have returned with a new version. */
function phaseAtEnd(evidence: Evidence): 'starting' | undefined {
  const { before, renewed, snapshot } = evidence;
  if (before === undefined)
    return restartsOf(snapshot.members, snapshot.observedAtMs).length > 0 ? 'starting' : undefined;
  if (before.phase === 'starting') return isSettled(evidence) ? undefined : 'starting';
  // An upgrade that ended while Rollcall was not running must not seem to end now.
  const isEndSeen = renewed.some(
    ({ probe: { since } }) => since.witnessed && since.atMs >= snapshot.watchedSinceMs,
  );
  return isEndSeen ? 'starting' : undefined;
}

/** Returns undefined once there is evidence that the upgrade is over. */
function phaseOf(roles: UpgradeDecision['roles'], evidence: Evidence): Upgrade['phase'] | undefined {
  const { before, snapshot, isLxd, isListedMixed, isMigrated, isCompatible, newest, renewed } = evidence;
  if (isLxd && isListedMixed) return 'waiting';
  if (before !== undefined && !areAllProbed(snapshot)) return before.phase;
  if (!isCompatible && (renewed.length > 0 || before?.phase === 'starting'))
    return phaseAtEnd(evidence) ?? (isListedMixed || isMigrated ? 'working' : undefined);
  if ([...roles.values()].includes('waiting')) return 'waiting';
  if (isListedMixed && evidence.mayWaitUnseen && !isCompatible) return 'waiting';
  // A member that is Offline may still be Blocked.
  const isAnyLeft = [...roles].some(
    ([{ status }, role]) =>
      (role === 'outdated' || role === 'restarting') && (newest !== undefined || status === 'Offline'),
  );
  const isOver =
    !isListedMixed && !isMigrated && !isAnyLeft && isListReadable(snapshot) && isSettled(evidence);
  if (isOver) return undefined;
  return isCompatible ? 'working' : (before?.phase ?? 'working');
}

function startOf(roles: UpgradeDecision['roles'], { snapshot, previous, before }: Evidence): Since {
  const { members, observedAtMs: atMs, watchedSinceMs } = snapshot;
  const newer = members.filter((each) => roles.get(each) === 'waiting' || roles.get(each) === 'upgraded');
  const blocked = members.flatMap(({ status, statusSince }) => (status === 'Blocked' ? statusSince : []));
  const witnessed = members.every((each) => (previous(each)?.probe.observedAtMs ?? 0) >= watchedSinceMs);
  const waiting = newer.filter((each) => roles.get(each) === 'waiting');
  const known = before ? replacementsOf(waiting, atMs) : [...replacementsOf(newer, atMs), ...blocked];
  // Only its restarts can date an upgrade that shows at its end, however long they took.
  const isSeenAtEnd = known.length === 0 && waiting.length === 0 && before === undefined;
  const starts = isSeenAtEnd ? restartsOf(newer, atMs).map(({ since }) => since) : known;
  const [first = { atMs, witnessed }] = starts.toSorted((a, b) => a.atMs - b.atMs);
  return first;
}

/** Returns null if no upgrade is in progress. */
export function nextUpgrade(
  before: Upgrade | undefined,
  observed: UpgradeObservation,
): UpgradeDecision | null {
  const { members, observedAtMs: nowMs } = observed.snapshot;
  if (members.length < 2) return null;
  const evidence = evidenceOf(before, observed);
  if (before === undefined && !evidence.isListedMixed && evidence.newest === undefined) return null;
  const waiting = new Set(members.filter((each) => isWaiting(each, evidence)));
  const roles: UpgradeDecision['roles'] = new Map(
    members.map((each) => [each, waiting.has(each) ? 'waiting' : roleOf(each, evidence, waiting.size > 0)]),
  );
  const phase = phaseOf(roles, evidence);
  if (phase === undefined) return null;
  const hasFollowed = members.some(
    (each) => observed.previous(each)?.upgrade === 'outdated' && roles.get(each) !== 'outdated',
  );
  const hasProgressed = phase !== before?.phase || (hasFollowed && phase !== 'starting');
  // Versions can have differed for weeks before a member has to wait.
  const isSame = before !== undefined && (before.phase !== 'working' || phase === 'working');
  const upgrade = {
    phase,
    since: isSame ? before.since : startOf(roles, evidence),
    progressAtMs: hasProgressed ? nowMs : Math.min(before.progressAtMs, nowMs),
    blockedAtMs: before?.blockedAtMs ?? (evidence.isListedMixed ? nowMs : null),
  };
  return { upgrade, roles };
}

/** Puts the decision into the snapshot. A member whose role is unchanged stays the same object. */
export function withUpgrade(
  { upgrade: _before, ...snapshot }: ClusterSnapshot,
  decision: UpgradeDecision | null,
  decorate: (member: Member, role: UpgradeRole | undefined) => Member = withRole,
): ClusterSnapshot {
  const members = snapshot.members.map((each) => decorate(each, decision?.roles.get(each)));
  return { ...snapshot, members, ...(decision && { upgrade: decision.upgrade }) };
}

export function withRole(member: Member, role: UpgradeRole | undefined): Member {
  if (member.upgrade === role) return member;
  const { upgrade: _before, ...rest } = member;
  return role === undefined ? rest : { ...rest, upgrade: role };
}
