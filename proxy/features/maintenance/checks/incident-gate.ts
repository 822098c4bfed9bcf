/** The gate that requires a healthy cluster. */

import { isOutOfService } from '#core/domain/maintenance/maintenance.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import type { Detected } from '#core/domain/problems/finding.ts';
import { serverMessages } from '#core/domain/problems/kinds/unknown-status.ts';
import { namesWithBe } from '#core/domain/problems/phrases.ts';
import { openProblems, reasonsOf } from '#core/domain/problems/reasons.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import type { ClusterSnapshot, Failure, Member } from '#core/wire/snapshot.ts';
import type { Reason, ReasonCode } from '#core/wire/verdict.ts';
import { absenceOf } from './causes.ts';
import { notResponding, restartForNewName } from './member-reads.ts';
import { silenceAdvice } from './out-of-service.ts';
import type { GateResult } from './types.ts';

const GATE = { id: 'incident', label: 'No open incident' };
const MAX_PROBLEMS = 3;
/** A failed evacuation causes these problems, so they must not prevent a second attempt on the same member. */
const OWN_EVACUATION: ReadonlySet<ReasonCode> = new Set(['evacuation-incomplete', 'few-voters']);

/** The text of a reason cannot identify it, because it contains durations and measurements. */
function causesOf({ code, level, members, subjects }: Reason): string[] {
  const names = subjects?.map(({ member, project, name }) => [member, project, name].join('/')) ?? members;
  const causes = names.length === 0 ? [code] : names.map((name) => `${code} ${name}`);
  // Accepting a problem does not accept that it becomes critical.
  return level === 'critical' ? causes.flatMap((cause) => [cause, `critical ${cause}`]) : causes;
}

const summarize = (problems: readonly string[]): string =>
  problems.slice(0, MAX_PROBLEMS).join(' ') +
  (problems.length > MAX_PROBLEMS ? ' The overview lists more problems.' : '');

/**
 * An incident opens only after a delay, so the gate also considers the verdict and the results of its own
 * requests: the current `members`, and the failures of those that did not respond.
 */
export function incidentGate(
  member: string,
  polled: ClusterSnapshot,
  members: readonly Member[],
  failures: ReadonlyMap<string, Failure>,
  nowMs: number,
): GateResult {
  // The quorum gate accounts for the votes of out-of-service members.
  const outOfService = members.filter(
    ({ server_name: name, status }) =>
      name !== member && status === 'Evacuated' && isOutOfService(name, polled),
  );
  const isExempt = (name: string | null): boolean =>
    outOfService.some(({ server_name }) => server_name === name);
  const down = members.flatMap((each) => {
    const { server_name: name } = each;
    const failure = failures.get(name);
    return failure === undefined || isExempt(name) ? [] : { ...each, text: notResponding(name, failure) };
  });
  const absences = members
    .filter(
      ({ server_name, status }) =>
        failures.has(server_name) || (status !== 'Online' && shapeOf(status) !== 'evacuated'),
    )
    .map(absenceOf);
  if (down.length > 0)
    return {
      ...GATE,
      causes: absences,
      state: 'failed',
      message: [
        summarize(down.map(({ text }) => text)),
        'Bring every member back before another one goes down.',
        ...silenceAdvice(down),
      ].join(' '),
    };

  const situation = situationOf(polled, nowMs);
  const all = openProblems(situation);
  const open = all.filter(
    ({ code, subject }) =>
      !isExempt(subject.member) && !(OWN_EVACUATION.has(code) && subject.member === member),
  );
  // A vote that an evacuation has taken away is only a notice, but no further member may go down.
  const isLastSpareVote = ({ code, params }: Detected): boolean =>
    code === 'few-voters' && params.cause === 'evacuated' && situation.quorum.headroom === 0;
  const reasons = reasonsOf(
    open.map((each) => (isLastSpareVote(each) ? { ...each, level: 'degraded' } : each)),
    situation,
  );
  const causes = [...absences, ...reasons.filter(({ level }) => level !== 'notice').flatMap(causesOf)];
  // Every member responds, so the remaining problems may be left over from the previous member's turn.
  const pending = { ...GATE, causes, isTransient: true } as const;
  const textsOf = (...levels: string[]): string[] =>
    reasons.flatMap(({ level, text }) => (levels.includes(level) ? text : []));
  const problems = textsOf('critical', 'degraded');
  // The incident of a failed evacuation lasts until the second attempt. It can also have a problem that is not open
  // at this moment, such as a member that is flapping.
  const excused = all.filter((each) => !open.includes(each));
  const isRetry =
    excused.some(({ code, subject }) => code === 'evacuation-incomplete' && subject.member === member) &&
    polled.incident?.openProblems?.every((key) => excused.some((each) => each.key === key)) === true;
  const isExplained =
    isRetry || (polled.parked?.explainIncident === true && polled.parked.names.every(isExempt));
  if (polled.incident !== undefined && !isExplained) {
    const remedy = problems.length === 0 ? 'Wait until it is resolved.' : 'Resolve it first.';
    return {
      ...pending,
      ...(causes.length === 0 && { causes: [`incident ${polled.incident.id}`] }),
      state: 'failed',
      message: `An incident is open: ${polled.incident.title}. ${remedy}`,
    };
  }
  const listed = members.flatMap((each) =>
    each.status === 'Online' || shapeOf(each.status) === 'evacuated'
      ? []
      : `${each.server_name} is ${each.status}${serverMessages([each])}.`,
  );
  if (problems.length > 0 || listed.length > 0)
    return {
      ...pending,
      state: 'failed',
      message: `${summarize(problems.length > 0 ? problems : listed)} Resolve this first.`,
    };
  const doubts = textsOf('unknown');
  return doubts.length > 0
    ? {
        ...pending,
        state: 'unknown',
        message: `${summarize(doubts)} Wait until the cluster's health is known.`,
      }
    : {
        ...GATE,
        state: 'passed',
        message: isRetry
          ? `The open incident is that of the failed evacuation of ${member}.`
          : outOfService.length === 0
            ? 'The cluster has no open incident or current problem.'
            : `${namesWithBe(outOfService)} out of service (evacuated and silenced). The cluster has no other problem.`,
      };
}

/**
 * Up to LXD 5.0.2, a renamed daemon looks up and creates instances under its old name until it restarts, so it can
 * neither be evacuated nor take instances. See `clusterNodePost` in lxd/api_cluster.go.
 */
export function withStaleNames(
  gate: GateResult,
  members: readonly Member[],
  ownNames: ReadonlyMap<string, string>,
): GateResult {
  const stale = members
    .map((each) => each.server_name)
    .filter((name) => (ownNames.get(name) ?? name) !== name);
  if (stale.length === 0) return gate;
  const advice = summarize(stale.map((name) => restartForNewName(name, ownNames.get(name))));
  return {
    ...GATE,
    causes: [...(gate.causes ?? []), ...stale.map((name) => `old-name ${name}`)],
    state: 'failed',
    message: gate.state === 'passed' ? advice : `${gate.message} ${advice}`,
  };
}
