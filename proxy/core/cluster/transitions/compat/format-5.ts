/** Converts the state that store format 5 and earlier left behind, so that an upgrade continues open problems. */

import { namesIn } from '#core/domain/instances/instance-lists.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import type { Attribution, InstanceRecord } from '#core/domain/instances/interruption.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import type { SavedInstances } from '#core/history/resume/saved-instances.ts';
import type { AbsenceFact } from '#core/history/stored/instance-problem.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Member, Since } from '#core/wire/snapshot.ts';
import { openRecord } from '../open-interruptions.ts';

/** The next observation adds the outage, if there is one. */
export function upgradeMember(member: Member): Member {
  const { disruption, status, statusSince: since, evacuatedBy } = member;
  if (disruption !== undefined || shapeOf(status) !== 'evacuated') return member;
  const healed = evacuatedBy !== undefined;
  const cause = healed ? 'healing' : 'evacuation';
  return {
    ...member,
    disruption: { cause, phase: 'evacuated', since, phaseAtMs: since.atMs, quietAtMs: null, healed },
  };
}

const byOutage = (member: string, since: Since): Attribution & { kind: 'outage' } => ({
  kind: 'outage',
  member,
  outageAtMs: since.atMs,
  since,
});

function fromAbsence(absence: AbsenceFact): InstanceRecord {
  const { member, cause, noticedAtMs: atMs, lastRunningAtMs, lastUsedAtMs = null, outage, work } = absence;
  const by: Attribution | undefined = work
    ? {
        kind: work.kind === 'evacuate' ? 'evacuation' : 'restore',
        member: work.member,
        planned: work.parked === true,
      }
    : outage && byOutage(outage.member, outage.since);
  return {
    ...openRecord({ ...absence, location: member, lastUsedAtMs }, lastRunningAtMs, atMs),
    evidence: cause === 'unobserved' ? {} : { stop: { atMs, seenAtMs: atMs, isExit: cause === 'exit' } },
    ...(by && { by }),
  };
}

function fromProblem(problem: InstanceProblem): InstanceRecord {
  const { member, kind, since, lastRunningAtMs, cause } = problem;
  const diagnosis = {
    kind,
    since,
    ...(lastRunningAtMs !== undefined && { lastRunningAtMs }),
    ...(cause && { cause }),
  };
  const isOfHost = cause?.kind === 'outage' || cause?.kind === 'healing';
  return {
    ...openRecord(
      { ...problem, location: cause?.member ?? member, lastUsedAtMs: null },
      lastRunningAtMs ?? since.atMs,
      since.atMs,
    ),
    evidence: { seenDownAtMs: since.atMs },
    ...(isOfHost && { by: { ...byOutage(cause.member, since), downSince: since } }),
    state: { is: 'down', atMs: since.atMs, diagnosis },
  };
}

/** Only the problem of the member's workload lists the instances that were already back. */
function fromWorkload(workload: ProblemRecord, { list, readAtMs }: SavedInstances): InstanceRecord[] {
  const { subject, since, params } = workload;
  const location = subject.member ?? '';
  return (['keptRunning', 'restarted', 'healed'] as const).flatMap((result) =>
    namesIn(workload, result).flatMap((name): InstanceRecord[] => {
      const id = instanceId(parseQualifiedName(name));
      const instance = list.find((each) => instanceId(each) === id);
      if (instance === undefined) return [];
      const atMs = result === 'healed' ? since.atMs + Number(params.healedAfterMs) : readAtMs;
      const back = { since: { atMs, witnessed: false }, afterMs: since.atMs, on: instance.location, result };
      const record = openRecord({ ...instance, location }, since.atMs, since.atMs);
      return [{ ...record, by: byOutage(location, since), state: { is: 'running', atMs, ...back } }];
    }),
  );
}

/** Of several records for one instance, the last applies. */
export function upgradeRecords(first: ClusterSnapshot, saved: SavedInstances | null): InstanceRecord[] {
  const { problems = [], instanceProblems = [] } = first;
  const workloads = problems.filter(({ code, end }) => code === 'workload-down' && end === undefined);
  return [
    ...(saved?.absences?.length ? workloads.flatMap((each) => fromWorkload(each, saved)) : []),
    ...(saved?.absences ?? []).map(fromAbsence),
    ...instanceProblems.filter(({ kind }) => kind !== 'restart-loop' && kind !== 'frozen').map(fromProblem),
  ];
}
