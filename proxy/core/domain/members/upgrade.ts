/**
 * The only place that decides whether the cluster is being upgraded, and each member's part in that. The evidence is
 * the members' versions and the status Blocked.
 */

import type { Since } from '../../wire/since.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Upgrade, UpgradeRole } from '../../wire/upgrade.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../database/reachability.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { isDaemonOnly, isHostSilent } from '../disruptions/outage.ts';
import { ELECTION_LIMIT_MS, UPGRADE_RESTART_MS } from '../server-timings.ts';
import { hasNoRoute } from './member-status.ts';

/** Since LXD 5.21.4 and 6.4, the message of a Blocked member compares its version with the others. */
const NEWER = /\bis newer than\b/;
const OLDER = /\bis older than\b/;

export type UpgradeObservation = {
  snapshot: ClusterSnapshot;
  /** The member as it was last decided, with its role. */
  previous(member: Member): Member | undefined;
  /** The version of the daemon that responds now. A probe keeps the last one when it gets none. */
  currentVersion(member: Member): string | null;
};

export type UpgradeDecision = { upgrade: Upgrade; roles: ReadonlyMap<Member, UpgradeRole | undefined> };

export const compareVersions = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

export const membersIn = ({ members }: ClusterSnapshot, ...roles: UpgradeRole[]): Member[] =>
  members.filter(({ upgrade }) => upgrade !== undefined && roles.includes(upgrade));

/** Whether the upgrade keeps members from serving requests. */
export const isUpgradeDisruptive = ({ upgrade }: Pick<ClusterSnapshot, 'upgrade'>): boolean =>
  upgrade !== undefined && upgrade.phase !== 'working';

/** Whether the upgrade, and no problem of its own, explains that the member does not respond. */
export const isAwayForUpgrade = ({ upgrade }: Member, snapshot: Pick<ClusterSnapshot, 'upgrade'>): boolean =>
  upgrade === 'waiting' || (upgrade === 'restarting' && snapshot.upgrade?.phase === 'waiting');

const responds = ({ probe }: Member): boolean => probe.state === 'answering' || hasNoRoute(probe);

/** A daemon that waits accepts connections, but responds to nothing. */
const accepts = ({ probe: { state, failure } }: Member): boolean =>
  state === 'silent' && (failure?.wasSent === true || failure?.kind === 'tls-timeout');

/** In its last moments, a daemon responds with errors or breaks connections. */
function isRestarting(member: Member): boolean {
  const { outage } = member.disruption ?? {};
  const kind = member.probe.failure?.kind;
  if (responds(member) || outage === undefined || outage.shutDownAtMs !== undefined) return false;
  return isDaemonOnly(outage) || (outage.contact === 'unknown' && (kind === 'lxd-error' || kind === 'reset'));
}

/**
 * LXD lists both sides as Blocked, unless they are Evacuated or Offline. Incus lists only the members with fewer API
 * extensions or an older schema. See `ToAPI` in lxd/db/node.go.
 */
function listsMismatch({ cluster, members }: ClusterSnapshot): boolean {
  if (members.length < 2 || members.every(({ status }) => status !== 'Blocked')) return false;
  return cluster.product === 'incus' || members.every(({ status }) => status !== 'Online');
}

/** What the status says of the member's version. It is used only if no version number tells. */
function listedAs({ status, message }: Member, { cluster }: ClusterSnapshot): 'newer' | 'older' | undefined {
  if (cluster.product !== 'incus')
    return NEWER.test(message) ? 'newer' : OLDER.test(message) ? 'older' : undefined;
  return status === 'Blocked' ? 'older' : status === 'Online' ? 'newer' : undefined;
}

type Evidence = UpgradeObservation & {
  before: Upgrade | undefined;
  isListedMixed: boolean;
  /** The highest version that any member has reported, if some member has or had another. */
  newest: string | undefined;
  /** Two versions have been seen to work side by side. */
  isCompatible: boolean;
};

function evidenceOf(before: Upgrade | undefined, observed: UpgradeObservation): Evidence {
  const { snapshot, previous, currentVersion } = observed;
  const { members } = snapshot;
  const current = new Set(members.flatMap((each) => currentVersion(each) ?? []));
  const earlier = members.flatMap((each) => {
    const { version } = previous(each)?.probe ?? {};
    // A member that has long been away says nothing new about the others.
    return version && (before !== undefined || currentVersion(each) !== null) ? version : [];
  });
  const known = [...new Set([...current, ...earlier])].toSorted(compareVersions);
  const hadUpgraded = members.some((each) => previous(each)?.upgrade === 'upgraded');
  return {
    ...observed,
    before,
    isListedMixed: listsMismatch(snapshot),
    newest: known.length > 1 || hadUpgraded ? known.at(-1) : undefined,
    isCompatible: current.size > 1 || (before?.phase === 'working' && hadUpgraded),
  };
}

/** Whether the member's daemon is the newer version, and has not responded yet. */
function isWaiting(member: Member, evidence: Evidence): boolean {
  const { snapshot, previous, isListedMixed, isCompatible, before } = evidence;
  const listed = isListedMixed ? listedAs(member, snapshot) : undefined;
  const role = previous(member)?.upgrade;
  const isLxd = snapshot.cluster.product !== 'incus';
  if (isHostSilent(member)) return false;
  if (isLxd && listed === 'newer') return member.probe.state !== 'answering' || role === 'waiting';
  if (!accepts(member) || isCompatible) return false;
  if (role === 'waiting' || listed === 'newer') return true;
  // A restart shows the new daemon while the list is outdated, or hides the version behind another status.
  const isListCurrent = snapshot.parts.members.status === 'ok';
  if (role === undefined) return listed === undefined && (isListedMixed || isRestarting(member));
  return role === 'restarting' && before?.phase !== 'working' && (listed === undefined || !isListCurrent);
}

function roleOf(member: Member, evidence: Evidence): UpgradeRole | undefined {
  const { snapshot, previous, currentVersion, isListedMixed, newest } = evidence;
  const version = currentVersion(member);
  const role = previous(member)?.upgrade;
  if (newest !== undefined && version !== null) return version === newest ? 'upgraded' : 'outdated';
  if (version === null && isWaiting(member, evidence)) return 'waiting';
  // Without a leader, LXD 6 responds only to a request that does not return the version.
  if (role === 'waiting' && version === null && responds(member)) return role;
  if (role === 'upgraded') return role;
  const isOlder =
    newest !== undefined && member.probe.version !== null && role !== 'waiting'
      ? member.probe.version !== newest
      : isListedMixed && listedAs(member, snapshot) === 'older';
  if (!isOlder && role !== 'outdated' && role !== 'restarting') return undefined;
  return isRestarting(member) ? 'restarting' : 'outdated';
}

/** Returns undefined once there is evidence that the upgrade is over. */
function phaseOf(roles: UpgradeDecision['roles'], evidence: Evidence): Upgrade['phase'] | undefined {
  const { before, snapshot, isListedMixed, isCompatible, newest, currentVersion } = evidence;
  const { members, observedAtMs: nowMs } = snapshot;
  const has = (role: UpgradeRole): boolean => members.some((each) => roles.get(each) === role);
  const isListReadable = isMemberListCurrent(snapshot, nowMs) && !isDatabaseFailing(snapshot, nowMs);
  const hasNewDaemon = members.some((each) => newest !== undefined && currentVersion(each) === newest);
  const quietMs = nowMs - (before?.progressAtMs ?? nowMs);
  const isSettled =
    quietMs > ELECTION_LIMIT_MS || (isListReadable && !members.some((each) => isOnItsWay(each, quietMs)));
  if (isListedMixed && snapshot.cluster.product !== 'incus' && (isListReadable || !hasNewDaemon))
    return hasNewDaemon && !isCompatible ? 'starting' : 'waiting';

  if (isCompatible || (!hasNewDaemon && before?.phase !== 'starting')) {
    if (has('waiting')) return 'waiting';
    // A member that is Offline may still be Blocked.
    const isLeft = members.some(
      (each) =>
        roles.get(each) !== 'upgraded' &&
        roles.get(each) !== undefined &&
        (newest !== undefined || each.status === 'Offline'),
    );
    if (!isListedMixed && !isLeft && isListReadable && (before?.phase !== 'working' || isSettled))
      return undefined;
    return isCompatible ? 'working' : (before?.phase ?? 'working');
  }
  // Members that were upgraded while Rollcall did not watch have nothing left to explain.
  if (before === undefined) return restartsOf(members, nowMs).length > 0 ? 'starting' : undefined;
  if (before.phase !== 'starting') return 'starting';
  return isSettled ? undefined : 'starting';
}

/** After an outage, the cluster lists a member as Offline for a moment, and its instances have to be read again. */
function isOnItsWay(member: Member, startingMs: number): boolean {
  const { status, awaitsCheck, vitals } = member;
  if (!responds(member)) return accepts(member) && startingMs < GRACE_MS.start;
  return status === 'Offline' || awaitsCheck === true || (vitals.instances?.unknown ?? 0) > 0;
}

/** Returns when each daemon stopped that has just been restarted. */
const restartsOf = (members: readonly Member[], nowMs: number): Since[] =>
  members.flatMap(({ disruption }) => {
    const { phase, outage } = disruption ?? {};
    const isRecent =
      (phase === 'away' || phase === 'starting') && nowMs - (outage?.since.atMs ?? 0) < UPGRADE_RESTART_MS;
    return outage && isRecent && isDaemonOnly(outage) && outage.since.witnessed ? outage.since : [];
  });

function startOf(roles: UpgradeDecision['roles'], { snapshot, previous }: Evidence): Since {
  const { members, observedAtMs: atMs, watchedSinceMs } = snapshot;
  const renewed = members.filter((each) => roles.get(each) === 'waiting' || roles.get(each) === 'upgraded');
  const blocked = members.flatMap(({ status, statusSince }) => (status === 'Blocked' ? statusSince : []));
  const witnessed = members.every((each) => (previous(each)?.probe.observedAtMs ?? 0) >= watchedSinceMs);
  const [first = { atMs, witnessed }] = [...restartsOf(renewed, atMs), ...blocked].toSorted(
    (a, b) => a.atMs - b.atMs,
  );
  return first;
}

/** Returns null if no upgrade is in progress. */
export function nextUpgrade(
  before: Upgrade | undefined,
  observed: UpgradeObservation,
): UpgradeDecision | null {
  const { members, observedAtMs: nowMs } = observed.snapshot;
  const evidence = evidenceOf(before, observed);
  if (
    members.length < 2 ||
    (before === undefined && !evidence.isListedMixed && evidence.newest === undefined)
  )
    return null;
  const roles = new Map(members.map((each) => [each, roleOf(each, evidence)]));
  const phase = phaseOf(roles, evidence);
  if (phase === undefined) return null;
  const outdated = (all: readonly (UpgradeRole | undefined)[]): number =>
    all.filter((each) => each === 'outdated').length;
  const hasProgressed =
    phase !== before?.phase ||
    (phase !== 'starting' &&
      outdated([...roles.values()]) < outdated(members.map((each) => observed.previous(each)?.upgrade)));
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

/** For a snapshot from a release that did not record upgrades. */
export function withInferredUpgrade(snapshot: ClusterSnapshot): ClusterSnapshot {
  if (snapshot.upgrade !== undefined) return snapshot;
  const decision = nextUpgrade(undefined, {
    snapshot,
    previous: () => undefined,
    currentVersion: ({ probe }) => (probe.state === 'answering' ? probe.version : null),
  });
  return decision === null ? snapshot : withUpgrade(snapshot, decision);
}
