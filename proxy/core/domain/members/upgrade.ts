/** Detects a rolling upgrade from the member list and the probes. */

import type { ClusterSnapshot, FailureKind, Member } from '../../wire/snapshot.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { isHostSilent, isStarting } from '../disruptions/outage.ts';
import { UPGRADE_KEY } from '../problems/record.ts';

/**
 * `waiting` lists the members on the newer version, and is empty until they can be identified. `left` lists
 * the members that certainly still need the upgrade.
 */
export type Upgrade = { waiting: Member[]; left: Member[] };

/** Since LXD 5.21.4 and 6.4, the message of a Blocked member compares its version with the others. */
const NEWER = /\bis newer than\b/;
const OLDER = /\bis older than\b/;

/**
 * An upgraded member that is waiting for the others accepts connections but never responds, whereas a
 * restarting member refuses connections.
 */
const TIMEOUT_KINDS: ReadonlySet<FailureKind> = new Set(['timeout', 'tls-timeout']);

/**
 * Returns the members that are already upgraded. LXD's status message identifies outdated members, unless
 * they are evacuated or offline. If one member remains, it must be the upgraded one. If several remain, their
 * probe results decide.
 */
function waitingAmong(members: readonly Member[]): Member[] {
  const others = members.filter(({ message }) => !OLDER.test(message));
  return others.length === 1 ? others : others.filter(isWaiting);
}

const isWaiting = ({ message, probe }: Member): boolean =>
  NEWER.test(message) ||
  (probe.state === 'silent' && probe.failure !== null && TIMEOUT_KINDS.has(probe.failure.kind));

/**
 * The statuses that LXD reports while member versions differ. Evacuated and Offline take precedence over
 * Blocked.
 */
const MIXED_VERSION_STATUSES: ReadonlySet<string> = new Set(['Blocked', 'Evacuated', 'Offline']);

const hasRespondedSince = ({ probe }: Member, sinceMs: number): boolean =>
  probe.state === 'answering' && (probe.observedAtMs ?? 0) > sinceMs;

/**
 * Incus reports outdated members as Blocked and upgraded ones as Online, although the upgraded ones do not
 * respond until all versions match. Observed with 6.0.4 and 7.0.2.
 */
function waitingInIncus(members: readonly Member[], blocked: readonly Member[]): Member[] {
  const sinceMs = Math.min(...blocked.map(({ statusSince }) => statusSince.atMs));
  const newer = members.filter(({ status }) => status === 'Online');
  if (newer.some((member) => hasRespondedSince(member, sinceMs))) return [];
  return members.filter(
    (member) => newer.includes(member) || (!blocked.includes(member) && isWaiting(member)),
  );
}

/**
 * Returns null if no upgrade is in progress. Once two versions differ, LXD reports every member as Blocked
 * unless it is evacuated or offline. Upgraded members do not respond until all members are upgraded.
 */
export function upgradeOf({ cluster, members, parts }: ClusterSnapshot): Upgrade | null {
  const blocked = members.filter(({ status }) => status === 'Blocked');
  if (blocked.length === 0) return null;
  const isIncus = cluster.product === 'incus';
  const newer = isIncus ? waitingInIncus(members, blocked) : [];
  const isMixed = isIncus
    ? newer.length > 0
    : members.length > 1 && members.every(({ status }) => MIXED_VERSION_STATUSES.has(status));
  if (!isMixed) return null;
  // If a Blocked member started responding after the list was read, the upgrade has finished for all members.
  const listedMs = parts.members.observedAtMs ?? Number.POSITIVE_INFINITY;
  const isOver = blocked.some(({ probe }) => probe.state === 'answering' && probe.since.atMs > listedMs);
  if (isOver) return { waiting: members, left: [] };
  const upgraded = isIncus ? newer : waitingAmong(members);
  const isLeft = (member: Member): boolean =>
    upgraded.length === 0 ? OLDER.test(member.message) : !upgraded.includes(member);
  return { waiting: upgraded.filter((member) => !isHostSilent(member)), left: members.filter(isLeft) };
}

/** Whether a member that the last list showed as outdated has responded without a break since then. */
export const runsOldDaemon = ({ left }: Upgrade, { parts }: ClusterSnapshot): boolean =>
  left.some(
    ({ probe }) => probe.state === 'answering' && probe.since.atMs <= (parts.members.observedAtMs ?? 0),
  );

/** Whether an upgraded daemon is still starting, although the member list already shows the end of the upgrade. */
export function isFinishingUpgrade(
  { disruption, probe }: Member,
  { problems = [], members }: ClusterSnapshot,
  nowMs: number,
): boolean {
  return (
    isStarting(disruption?.outage, probe.failure) &&
    problems.some(({ key, end }) => key === UPGRADE_KEY && end === undefined) &&
    members.some(({ statusSince }) => nowMs - statusSince.atMs < GRACE_MS.start)
  );
}
