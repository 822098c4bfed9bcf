/** Evacuations, restores and downtime that an operator has planned. */

import { memberCondition } from '#core/domain/conditions.ts';
import { listParams } from '#core/domain/instances/instance-lists.ts';
import { evacuationDoubt } from '#core/domain/maintenance/evacuation-doubt.ts';
import {
  evacuationBehind,
  isEvacuatedByOperator,
  isEvacuationIncomplete,
  runningMaintenance,
} from '#core/domain/maintenance/maintenance.ts';
import { isPartitioned } from '#core/domain/members/member-status.ts';
import { paragraph } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { Since } from '#core/wire/since.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Finding } from '../finding.ts';
import { type ProblemKind, is, seenAt, subjectOf, was } from '../kind.ts';
import { durationSuffix, instanceCount, namesOf, namesWithBe, namesWithHave } from '../phrases.ts';
import { byMember, byMemberList, byRestore, hasStatuses } from '../recovery.ts';
import { type Situation, membersWhere } from '../situation.ts';

const plannedWork = (member: Member, since: Since): Finding => ({
  subject: subjectOf(member),
  level: 'notice',
  since,
  isPlanned: member.evacuatedBy === undefined && member.disruption?.cause !== 'unknown',
});

function withLeftStopped(finding: Finding, { snapshot }: Situation): Finding {
  const names = snapshot.instanceEvidence?.leftStopped?.(finding.subject.member ?? '') ?? [];
  return names.length === 0 ? finding : { ...finding, params: listParams('leftStopped', names) };
}

const notice: Pick<ProblemKind, 'recovery' | 'notifies' | 'nextStep'> = {
  recovery: byMemberList,
  notifies: 'none',
  nextStep: null,
};

const runningRecord = (member?: Member): Maintenance | undefined =>
  member?.maintenance?.state === 'running' ? member.maintenance : undefined;

const findRunning = (situation: Situation, kind: Maintenance['kind']): Finding[] =>
  membersWhere(situation, ({ stale }) => !stale)
    .filter((member) => runningMaintenance(member) === kind)
    .map((member) =>
      plannedWork(member, seenAt(runningRecord(member)?.startedAtMs ?? null) ?? member.statusSince),
    );

function describeProgress([member]: readonly Member[], verb: string): string {
  const { total = 0, moved, stopped } = runningRecord(member)?.progress ?? {};
  if (total === 0) return '';
  return `${moved} of ${instanceCount(total)} ${verb}${stopped === 0 ? '' : `, ${stopped} stopped`}.`;
}

const withProgress = (work: string, progress: string): string =>
  progress ? `${work}: ${progress}` : `${work}.`;

const KEEP_POWER = 'Do not power it off yet.';

export const evacuating: ProblemKind = {
  ...notice,
  // Healing also runs an evacuation, but of a member that has already failed.
  detect: (situation) =>
    findRunning(situation, 'evacuate').filter(
      ({ subject }) => situation.memberNamed(subject.member)?.evacuatedBy === undefined,
    ),
  label: 'evacuating',
  wording: {
    present: is('being evacuated'),
    past: was('being evacuated'),
    resolved: is('no longer being evacuated'),
  },
  groupBy: ({ key }) => key,
  detail: ({ members }) => paragraph(describeProgress(members, 'moved'), KEEP_POWER),
  sentence: ({ members }) =>
    paragraph(withProgress(`Evacuating ${namesOf(members)}`, describeProgress(members, 'moved')), KEEP_POWER),
};

export const restoring: ProblemKind = {
  ...notice,
  detect: (situation) => findRunning(situation, 'restore'),
  label: 'restoring',
  wording: {
    present: is('being restored'),
    past: was('being restored'),
    resolved: is('no longer being restored'),
  },
  groupBy: ({ key }) => key,
  detail: ({ members }) => describeProgress(members, 'moved back'),
  sentence: ({ members }) =>
    withProgress(`Restoring ${namesOf(members)}`, describeProgress(members, 'moved back')),
};

function describeStart([member, other]: readonly Member[], { snapshot, nowMs }: Situation): string {
  if (member === undefined || other !== undefined) return '';
  const { statusSince } = member;
  const maintenance = evacuationBehind(member);
  if (maintenance === null) {
    const age = formatDuration(nowMs - statusSince.atMs);
    return `Evacuated ${statusSince.witnessed ? '' : 'at least '}${age} ago.`;
  }
  // For the run of an anonymous user, `by` is the fingerprint of Rollcall's own certificate.
  const isByRun = snapshot.maintenanceRun?.member === member.server_name;
  const by = maintenance.by === null || isByRun ? '' : ` by ${maintenance.by}`;
  return `Evacuated${by} ${formatDuration(nowMs - maintenance.startedAtMs)} ago.`;
}

export const downForMaintenance: ProblemKind = {
  ...notice,
  detect: (situation) =>
    membersWhere(situation, ({ shape }) => shape === 'evacuated')
      .filter((member) => memberCondition(member, situation.snapshot, situation.nowMs) === 'planned')
      .map((member) =>
        withLeftStopped(plannedWork(member, (member.probe.database ?? member.probe).since), situation),
      ),
  recovery: byMember(({ probe }, situation) => {
    if (probe.state === 'answering' && !isPartitioned({ probe }))
      return { outcome: 'recovered', at: (probe.database ?? probe).since };
    return hasStatuses(situation) ? { outcome: 'superseded' } : 'unobserved';
  }),
  label: 'maintenance',
  wording: { present: is('down for maintenance'), past: was('down for maintenance'), resolved: is('back') },
  detail: ({ members }, situation) => describeStart(members, situation),
  sentence: ({ members }, situation) =>
    paragraph(`${namesWithBe(members)} down for maintenance.`, describeStart(members, situation)),
};

export const evacuated: ProblemKind = {
  ...notice,
  detect: (situation) =>
    membersWhere(situation, ({ shape }, { state }) => shape === 'evacuated' && state !== 'silent')
      .filter(
        (member) =>
          !isPartitioned(member) &&
          runningMaintenance(member) === null &&
          !isEvacuationIncomplete(member) &&
          isEvacuatedByOperator(member),
      )
      .map((member) => withLeftStopped(plannedWork(member, member.statusSince), situation)),
  recovery: byRestore,
  label: 'evacuated',
  wording: { present: is('evacuated'), past: was('evacuated'), resolved: is('restored') },
  sentence({ members }, { snapshot, nowMs }) {
    const doubt = evacuationDoubt(members, snapshot);
    return `${namesWithHave(members)} been evacuated${durationSuffix(members, ({ statusSince }) => statusSince, nowMs)}${doubt && `; ${doubt}`}.`;
  },
};
