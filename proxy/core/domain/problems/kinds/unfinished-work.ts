/** Evacuations that failed, or that no restore has followed. */

import { isReadingFresh } from '#core/domain/freshness.ts';
import { countOf, listParams, recordedListParams } from '#core/domain/instances/instance-lists.ts';
import { allowsDowntime, isWorkingOnMember } from '#core/domain/maintenance/maintenance-run.ts';
import {
  isDeniedOperations,
  isEvacuationIncomplete,
  runningMaintenance,
  stepsToEvacuateAgain,
  workErrorOf,
} from '#core/domain/maintenance/maintenance.ts';
import { restoreDeadlineOf } from '#core/domain/maintenance/restore-deadline.ts';
import { DEFAULT_THRESHOLDS } from '#core/domain/resources/thresholds.ts';
import { paragraph } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Described, Finding } from '../finding.ts';
import {
  type Predicate,
  type ProblemGroup,
  type ProblemKind,
  is,
  seenAt,
  subjectOf,
  textParam,
  was,
} from '../kind.ts';
import {
  durationSuffix,
  instanceCount,
  leftStoppedClause,
  namesOf,
  namesWithHave,
  singularOrPlural,
} from '../phrases.ts';
import { memberDownKey, openWithCode } from '../record.ts';
import { byMemberList, byRestore } from '../recovery.ts';
import { type Situation, membersWhere } from '../situation.ts';

const seesAllOperations = (snapshot: ClusterSnapshot): boolean =>
  snapshot.rings.operations.status === 'ok' && !isDeniedOperations(snapshot);

function describeIncomplete(member: Member, { snapshot, nowMs }: Situation): string {
  const { server_name: name, maintenance, leftRunning, probe } = member;
  if (leftRunning === undefined) {
    const result = maintenance?.state === 'failed' ? 'failed' : 'ended with an unknown result';
    return `The evacuation of ${name} ${result}: instances may still run there. Do not power it off.`;
  }
  const { instances: poll } = snapshot.rings;
  const isCurrent = probe.state !== 'silent' && isReadingFresh(poll.observedAtMs, poll, nowMs);
  const verb = !isCurrent
    ? 'ran there when last checked'
    : leftRunning === 1
      ? 'still runs there'
      : 'still run there';
  const count = `${instanceCount(leftRunning)} ${verb}`;
  if (maintenance?.kind === 'restore')
    return `${name} is still evacuated after a restore: ${count}. Do not power it off.`;
  const state =
    maintenance === undefined && !seesAllOperations(snapshot) ? 'incomplete or still running' : 'incomplete';
  return `The evacuation of ${name} is ${state}: ${count}. Do not power it off.`;
}

/** A run checks the result of its evacuation itself, and knows more than polling does after a restart. */
function isCheckedByRun(
  { server_name, leftRunning }: Member,
  { maintenanceRun: run }: ClusterSnapshot,
): boolean {
  if (run?.member !== server_name || !isWorkingOnMember(run) || run.pause?.kind === 'failure') return false;
  return !allowsDowntime(run) || leftRunning === undefined;
}

/** If the evacuation ended before Rollcall started, its instances can have returned in the meantime. */
function incompleteSince({ maintenance, statusSince }: Member, { snapshot }: Situation): Finding['since'] {
  const since = seenAt(maintenance?.endedAtMs ?? null) ?? statusSince;
  return snapshot.problems !== undefined && since.atMs < snapshot.watchedSinceMs
    ? { atMs: snapshot.watchedSinceMs, witnessed: false }
    : since;
}

/** These problems can end in several ways, so the record keeps the state that followed. */
const withNextState: ProblemKind['recovery'] = (problem, situation) => {
  const recovery = byMemberList(problem, situation);
  const member = situation.memberNamed(problem.subject.member);
  if (typeof recovery === 'string' || member === undefined) return recovery;
  return { ...recovery, params: { nextState: runningMaintenance(member) ?? member.status } };
};

const NEXT_STATES: ReadonlyMap<string, string> = new Map([
  ['evacuate', 'being evacuated again'],
  ['restore', 'being restored'],
  ['Online', 'back in service'],
  ['', 'in a different state'],
]);

function inNextState(problem: Described): Predicate {
  const state = textParam(problem, 'nextState');
  return is(NEXT_STATES.get(state) ?? state.toLowerCase());
}

export const evacuationIncomplete: ProblemKind = {
  detect: (situation) =>
    membersWhere(situation, ({ stale }) => !stale)
      .filter(isEvacuationIncomplete)
      .map((member) => ({
        subject: subjectOf(member),
        level: 'degraded',
        since: incompleteSince(member, situation),
        isPlanned: isCheckedByRun(member, situation.snapshot),
        params: workErrorOf(member, situation.snapshot),
      })),
  recovery: (problem, situation) =>
    situation.snapshot.rings.instances.status === 'pending'
      ? 'unobserved'
      : withNextState(problem, situation),
  notifies: 'faults',
  label: 'evacuation incomplete',
  wording: {
    present: is('incompletely evacuated'),
    past: was('incompletely evacuated'),
    resolved: inNextState,
  },
  groupBy: ({ key }) => key,
  sentence: ({ members: [member] }, situation) =>
    member === undefined ? null : describeIncomplete(member, situation),
  nextStep: ({ subject }) => stepsToEvacuateAgain(subject.member ?? ''),
};

const RETURN_STEPS = ['returning', 'restoring', 'verifying'];

export const maintenanceFailed: ProblemKind = {
  detect({ snapshot: { maintenanceRun: run }, memberNamed }) {
    if (run?.pause?.kind !== 'failure' || !RETURN_STEPS.includes(run.step)) return [];
    const member = memberNamed(run.member);
    return member === undefined
      ? []
      : [{ subject: subjectOf(member), level: 'degraded', since: seenAt(run.pause.atMs) }];
  },
  recovery(problem, situation) {
    // A run that is resumed repeats the step that failed, which proves nothing yet.
    const { maintenanceRun: run } = situation.snapshot;
    const isRetrying = run?.member === problem.subject.member && RETURN_STEPS.includes(run.step);
    return isRetrying ? 'recovering' : withNextState(problem, situation);
  },
  notifies: 'faults',
  label: 'not restored',
  wording: {
    present: is('not fully restored after maintenance'),
    past: was('not fully restored after maintenance'),
    resolved: inNextState,
  },
  sentence: ({ members }, { snapshot }) =>
    `${namesOf(members)} did not recover from maintenance. ${snapshot.maintenanceRun?.pause?.message ?? ''}`,
  nextStep: () => 'Fix the cause that the maintenance run names, then resume the run.',
};

const evacuatedMembers = (situation: Situation): Member[] =>
  membersWhere(situation, ({ word }) => word === 'Evacuated').filter(
    (member) => runningMaintenance(member) === null,
  );

const awaitingRestore = (
  state: string,
): Pick<ProblemKind, 'recovery' | 'notifies' | 'label' | 'wording' | 'nextStep'> => ({
  recovery: byRestore,
  notifies: 'faults',
  label: 'needs restore',
  wording: {
    present: is(state),
    past: was(state),
    recovering: is('being restored'),
    resolved: is('restored'),
  },
  nextStep: ({ subject }) =>
    `Restore ${subject.member} when it is ready to run instances. It stays evacuated until then.`,
});

const limitOf = ({ snapshot }: Situation): number => (snapshot.thresholds ?? DEFAULT_THRESHOLDS).evacuatedMs;

/** A run restores its member itself, and the other two kinds already ask for the restore. */
const isLeftToOperator = (member: Member, { maintenanceRun: run }: ClusterSnapshot): boolean =>
  !(run?.member === member.server_name && isWorkingOnMember(run)) &&
  member.evacuatedBy === undefined &&
  member.evacuatedAtShutdown === undefined;

/** The recorded list applies while there is no evidence, as after a restart of Rollcall. */
function waitingParams(
  name: string,
  open: Described | undefined,
  { snapshot }: Situation,
): Described['params'] {
  const evidence = snapshot.instanceEvidence;
  if (!evidence?.workloads) return recordedListParams(open, 'leftStopped');
  const names = evidence.leftStopped?.(name) ?? [];
  return names.length === 0 ? {} : listParams('leftStopped', names);
}

/** The problem starts at its deadline, not when the member was evacuated. `reason` is set unless that is the limit. */
function findOverdue(member: Member, situation: Situation): Finding[] {
  const { snapshot, nowMs } = situation;
  const { server_name: name, statusSince, host } = member;
  const open = openWithCode('evacuated-too-long', snapshot).find(({ subject }) => subject.member === name);
  const params = waitingParams(name, open, situation);
  const finding: Finding = { subject: subjectOf(member), level: 'degraded', params };
  if (countOf({ params }, 'leftStopped') > 0 && isLeftToOperator(member, snapshot)) {
    const deadline = restoreDeadlineOf(member, snapshot);
    if (deadline !== undefined && nowMs >= deadline.atMs) {
      const { reason, atMs } = deadline;
      const boot = reason === 'rebooted' && { bootAtMs: host?.bootAtMs ?? null };
      return [{ ...finding, since: seenAt(atMs), params: { ...params, reason, ...boot } }];
    }
    // Another reboot or gap moves the deadline, but is no recovery.
    if (open?.params.reason)
      return [{ ...finding, since: open.since, params: { ...params, reason: 'waiting' } }];
  }
  const since = { ...statusSince, atMs: statusSince.atMs + limitOf(situation) };
  return nowMs > since.atMs ? [{ ...finding, since }] : [];
}

function describeOverdue({ first: { params }, members }: ProblemGroup, situation: Situation): string {
  const names = namesOf(members);
  if (params.reason === 'unseen') return `Rollcall cannot tell whether the work on ${names} ended well.`;
  if (params.reason === 'rebooted')
    return params.bootAtMs
      ? `${names} rebooted at ${situation.formatTime(params.bootAtMs)}.`
      : `${names} is back.`;
  const duration = durationSuffix(members, ({ statusSince }) => statusSince, situation.nowMs);
  const limit = params.reason ? '' : ` The limit is ${formatDuration(limitOf(situation))}.`;
  return `${namesWithHave(members)} been evacuated${duration}.${limit}`;
}

export const evacuatedTooLong: ProblemKind = {
  ...awaitingRestore('overdue for a restore'),
  detect: (situation) => evacuatedMembers(situation).flatMap((member) => findOverdue(member, situation)),
  recovery(problem, situation) {
    const member = situation.memberNamed(problem.subject.member);
    // The problem also ends if the limit is raised, or no watched instance waits any more.
    const isUnrestored = member?.status === 'Evacuated' && runningMaintenance(member) !== 'restore';
    const recovery = (isUnrestored ? byMemberList : byRestore)(problem, situation);
    if (typeof recovery === 'string' || member === undefined) return recovery;
    const params = { ...problem.params, ...recovery.params, nextState: member.status };
    // The instances that a failed restore leaves stopped have problems of their own.
    const hasFailed = isUnrestored && member.disruption?.cause === 'restore';
    return { ...recovery, params, ...(hasFailed && { outcome: 'superseded' }) };
  },
  wording: {
    present: is('overdue for a restore'),
    past: was('overdue for a restore'),
    recovering: is('being restored'),
    resolved: (problem) =>
      textParam(problem, 'nextState') === 'Evacuated'
        ? is('no longer overdue for a restore')
        : inNextState(problem),
  },
  groupBy: (problem) => (countOf(problem, 'leftStopped') > 0 ? problem.key : null),
  sentence(group, situation) {
    const waiting = leftStoppedClause(group.problems, 10);
    return paragraph(describeOverdue(group, situation), waiting && `${waiting} until the restore.`);
  },
};

const sinceEvacuation = (member: Member): Finding => ({
  subject: subjectOf(member),
  level: 'degraded',
  since: member.statusSince,
});

const staysEvacuated = (members: readonly Member[]): string =>
  singularOrPlural(members, 'stays evacuated until it is restored', 'stay evacuated until they are restored');

export const evacuatedAtShutdown: ProblemKind = {
  ...awaitingRestore('still evacuated after a shutdown'),
  detect: (situation) =>
    evacuatedMembers(situation)
      .filter((member) => member.evacuatedAtShutdown)
      .map(sinceEvacuation),
  sentence: ({ members }) =>
    `${namesOf(members)} evacuated ${singularOrPlural(members, 'itself', 'themselves')} at shutdown and ${staysEvacuated(members)}.`,
};

/** Healing is never planned work, so the member's outage is not over until it is restored. */
export const healed: ProblemKind = {
  ...awaitingRestore('evacuated by healing'),
  detect: (situation) =>
    membersWhere(situation, ({ shape }) => shape === 'evacuated')
      .filter((member) => member.evacuatedBy !== undefined && runningMaintenance(member) !== 'restore')
      .map(sinceEvacuation),
  causedBy: ({ subject }, others) => others.get(memberDownKey(subject.member)),
  sentence: ({ members }) =>
    members.some((member) => runningMaintenance(member) !== null)
      ? `The cluster is evacuating ${namesOf(members)} by itself.`
      : `${namesWithHave(members)} been evacuated by the cluster itself and ${staysEvacuated(members)}.`,
};
