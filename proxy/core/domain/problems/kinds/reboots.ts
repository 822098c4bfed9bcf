/** Outages that the uptimes reveal afterwards. They are recorded with their end, so no verdict lists them. */

import { beganWithDatabase } from '#core/domain/database/cut-off.ts';
import { quorumOf } from '#core/domain/database/roles.ts';
import { listParams } from '#core/domain/instances/instance-lists.ts';
import { isInService } from '#core/domain/members/member-status.ts';
import { DETECTION_MS, type Reboot } from '#core/domain/members/reboot.ts';
import { unseenSince } from '#core/domain/summary/incident-span.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Described, PastFinding } from '../finding.ts';
import { CLUSTER, type ProblemKind, did, is, was } from '../kind.ts';
import { UNREACHABLE_KEY, isWithdrawn, memberDownKey } from '../record.ts';
import { atOnce } from '../recovery.ts';
import type { Situation } from '../situation.ts';

export const CLUSTER_DOWN_KEY = 'cluster/down';

const retrospective: Pick<ProblemKind, 'detect' | 'recovery' | 'notifies' | 'sentence'> = {
  detect: () => [],
  recovery: atOnce,
  notifies: 'uncaused',
  sentence: () => null,
};

function findClusterOutage({
  snapshot: { members, watchedSinceMs, reboots = [] },
}: Situation): PastFinding[] {
  const together = reboots.filter(({ isWithRollcall }) => isWithRollcall);
  const unplanned = together.find(({ isPlanned }) => !isPlanned);
  if (unplanned === undefined) return [];
  const { voters, lastSeenAtMs: gapStartMs } = unplanned;
  const down = together.filter(({ member }) => voters.includes(member));
  const isSharedFailure = together.some(({ isUnclean }) => !isUnclean);
  // A failed probe can be a fault of the network, so the cluster must confirm it. A member that failed unseen
  // can have done so at any time, unless the failure is known to have reached beyond Rollcall's host.
  const isStillDown = ({ status, probe: { state, since } }: Member): boolean =>
    state === 'silent' &&
    !isInService(status) &&
    (since.atMs <= gapStartMs || (isSharedFailure && !(since.witnessed && since.atMs > watchedSinceMs)));
  const survivors = voters.filter(
    (name) =>
      down.every(({ member }) => member !== name) &&
      !members.some((member) => member.server_name === name && isStillDown(member)),
  );
  // Quorum cannot have returned before this voter booted.
  const deciding = down.toSorted((a, b) => a.bootAtMs - b.bootAtMs)[
    quorumOf(voters.length) - survivors.length - 1
  ];
  if (deciding === undefined || members.length === 1) return [];
  return [
    {
      subject: CLUSTER,
      level: 'critical',
      members: together.map(({ member }) => member),
      since: { atMs: deciding.lastSeenAtMs, witnessed: true },
      end: { afterMs: deciding.bootAtMs, atMs: deciding.backAtMs, outcome: 'recovered' },
    },
  ];
}

export const clusterDown: ProblemKind = {
  ...retrospective,
  detectPast: findClusterOutage,
  key: () => CLUSTER_DOWN_KEY,
  label: 'down',
  wording: { present: did('went down'), past: was('down'), resolved: is('back') },
  nextStep: () => 'Check the power supply that the hosts share.',
};

/** Whether `outage` was already recorded for the downtime of a reboot that began at `sinceMs`. */
export const coversReboot = (
  { key, since, end }: ProblemRecord,
  member: string | null,
  sinceMs: number,
): boolean =>
  (key === memberDownKey(member) || key === UNREACHABLE_KEY) &&
  since.atMs <= sinceMs + DETECTION_MS &&
  (end?.atMs ?? Infinity) >= sinceMs;

function findingOf(reboot: Reboot, { snapshot }: Situation, isClusterDown: boolean): PastFinding {
  const { member, bootAtMs, lastSeenAtMs, downAtMs, backAtMs, isUnclean, restarted, healed } = reboot;
  const since = downAtMs === null ? unseenSince(bootAtMs, lastSeenAtMs) : { atMs: downAtMs, witnessed: true };
  const causedBy =
    isClusterDown && reboot.isWithRollcall
      ? CLUSTER_DOWN_KEY
      : (
          snapshot.problems?.find((each) => !isWithdrawn(each) && coversReboot(each, member, since.atMs)) ??
          snapshot.problems?.find((each) => beganWithDatabase(since.atMs, each))
        )?.key;
  const isEndSeen = downAtMs !== null && bootAtMs >= snapshot.watchedSinceMs;
  return {
    subject: { kind: 'member', name: member, member },
    level: snapshot.members.length === 1 && causedBy === undefined ? 'critical' : 'degraded',
    params: {
      hostRebooted: true,
      isUnclean,
      ...(reboot.isShutdown && { isShutdown: true }),
      lastSeenAtMs: Math.min(lastSeenAtMs, bootAtMs),
      bootAtMs,
      ...listParams('restarted', restarted),
      ...listParams('healed', healed),
      ...reboot.downtimes,
    },
    since,
    end: { atMs: backAtMs, ...(!isEndSeen && { afterMs: bootAtMs }), outcome: 'recovered' },
    ...(causedBy !== undefined && { causedBy }),
  };
}

const describeReboot = ({ params }: Described): string =>
  params.isUnclean === true ? 'rebooted without a clean shutdown' : 'rebooted';

/** A host that had the time to stop its instances, or Rollcall, did not crash. */
const wasOrderly = ({ params }: Described): boolean =>
  params.isUnclean !== true && (params.isShutdown ?? params.gapFromMs) !== undefined;

export const rebooted: ProblemKind = {
  ...retrospective,
  detectPast(situation) {
    const isClusterDown = findClusterOutage(situation).length > 0;
    return (situation.snapshot.reboots ?? [])
      .filter(({ isPlanned }) => !isPlanned)
      .map((reboot) => findingOf(reboot, situation, isClusterDown));
  },
  label: 'rebooted',
  wording: {
    present: (problem) => did(describeReboot(problem)),
    past: (problem) => [
      `${describeReboot(problem)} and was down`,
      `${describeReboot(problem)} and were down`,
    ],
    resolved: is('back'),
  },
  nextStep: (problem) =>
    wasOrderly(problem)
      ? ''
      : `To find the cause, read the log of the previous boot of ${problem.subject.member}, for example with "sudo journalctl -b -1 -e".`,
};
