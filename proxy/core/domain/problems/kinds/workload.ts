/** A member's outage lasts until the instances that it ran are back. */

import { mayBeBehindPartition } from '#core/domain/database/cut-off.ts';
import { areInstancesLive } from '#core/domain/freshness.ts';
import { countOf, namesIn } from '#core/domain/instances/instance-lists.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Described, Finding } from '../finding.ts';
import { type Predicate, type ProblemKind, did } from '../kind.ts';
import { instanceCount, listedNames } from '../phrases.ts';
import {
  DATABASE_KEY,
  UNREACHABLE_KEY,
  UPGRADE_KEY,
  WITHDRAWN,
  atWorst,
  hasInstanceDown,
  isOpenProblem,
  isWithdrawn,
  memberDownKey,
  openWithCode,
  openWithKey,
  withDoubt,
} from '../record.ts';
import { hasUnwatched } from '../recovery.ts';
import type { Situation } from '../situation.ts';

export const workloadKey = (member: string | null): string => `workload/${member}`;

/** If all members fail together, only the cluster has a problem. */
export const outageBehind = (
  member: string | null,
  sinceMs: number,
  problems: ReadonlyMap<string, ProblemRecord>,
): ProblemRecord | undefined =>
  [memberDownKey(member), UNREACHABLE_KEY, DATABASE_KEY, UPGRADE_KEY]
    .flatMap((key) => problems.get(key) ?? [])
    .filter((problem) => !isWithdrawn(problem) && atWorst(problem).code !== 'cut-off')
    .find(({ planned, end }) => !planned && (end?.atMs ?? Infinity) >= sinceMs);

const recordsOf = ({ snapshot }: Situation): Map<string, ProblemRecord> =>
  new Map(snapshot.problems?.map((problem) => [problem.key, problem]));

/** Whether the member's outage, which was the only evidence of this problem, has been withdrawn. */
function hasLostItsCause(record: ProblemRecord | undefined, situation: Situation): boolean {
  if (record === undefined || !isOpenProblem(record) || hasInstanceDown(record)) return false;
  const member = situation.memberNamed(record.subject.member);
  return (
    member?.probe.since.atMs === record.since.atMs &&
    mayBeBehindPartition(member, situation.snapshot, situation.nowMs)
  );
}

const isSeenDown = (problem: Described): boolean => countOf(problem, 'unknown') === 0;

function healingSentence(problem: Described, product: string): string {
  const count = countOf(problem, 'pending');
  const after = formatDuration(Number(problem.params.healedAfterMs));
  const remaining = `${instanceCount(count)} ${count === 1 ? 'is' : 'are'} still down`;
  return `${product} restarted ${listedNames(problem, 'healed')} on ${listedNames(problem, 'healedTo')} after ${after}. ${remaining}.`;
}

const RESULTS = {
  keptRunning: 'kept running',
  restarted: 'restarted',
  healed: 'restarted on another member',
  failed: 'did not come back',
  removed: 'left the cluster',
} as const;

function resultsOf(problem: Described): string {
  const results = Object.entries(RESULTS).flatMap(([list, result]) =>
    countOf(problem, list) === 0 ? [] : `${listedNames(problem, list)} ${result}`,
  );
  const all = [
    ...(problem.params.hostRebooted === true ? [`${problem.subject.member} rebooted`] : []),
    ...results,
  ];
  return all.join('; ');
}

const hasAny = (problem: Described, ...lists: string[]): boolean =>
  lists.some((list) => countOf(problem, list) > 0);

const wasDown = (problem: Described): boolean =>
  hasAny(problem, 'restarted', 'healed', 'failed') || hasInstanceDown(problem);

/** An incident also lists the present tense of a problem that has ended, when no instance is pending. */
function presentOf(problem: Described): Predicate {
  if (!hasAny(problem, 'pending')) return did(`are ${wasDown(problem) ? 'down' : 'unreachable'}`);
  const state = isSeenDown(problem) ? 'still down' : 'not known to be running';
  return did(`are ${state} (${listedNames(problem, 'pending')})`);
}

function pastOf(problem: Described): Predicate {
  const results = resultsOf(problem);
  return did(`were ${wasDown(problem) ? 'down' : 'unreachable'}${results && ` (${results})`}`);
}

function resolvedOf(problem: Described): Predicate {
  if (hasAny(problem, 'failed', 'removed')) return did('are accounted for');
  return did(hasAny(problem, 'restarted', 'healed') ? 'are running again' : 'are reachable again');
}

export const workloadDown: ProblemKind = {
  detect(situation) {
    const { snapshot, nowMs } = situation;
    const workloads = snapshot.instanceEvidence?.workloads ?? null;
    // A snapshot that is published again has no new evidence, so its records still apply.
    if (workloads === null)
      return openWithCode('workload-down', snapshot).filter(({ awaitsEvidence }) => !awaitsEvidence);
    if (workloads.size === 0) return [];
    const records = recordsOf(situation);
    const state = areInstancesLive(snapshot.rings.instances, nowMs) ? 'present' : 'unobserved';
    return [...workloads].flatMap(([member, { since, params, end }]): Finding[] => {
      const known = records.get(workloadKey(member));
      const isOutage =
        hasInstanceDown({ params }) ||
        (known !== undefined && isOpenProblem(known)) ||
        outageBehind(member, since.atMs, records) !== undefined;
      if (end !== undefined || !isOutage || hasLostItsCause(known, situation)) return [];
      return [{ subject: { kind: 'member', name: member, member }, level: 'degraded', since, params, state }];
    });
  },
  recovery(problem, situation) {
    const { key, subject } = problem;
    const { snapshot, nowMs } = situation;
    const { instanceEvidence, rings: slowPolls } = snapshot;
    if (hasLostItsCause(recordsOf(situation).get(key), situation))
      return { outcome: 'superseded', params: WITHDRAWN };
    if (slowPolls.instances.status === 'refused') return { outcome: 'unmonitored' };
    if (!instanceEvidence?.workloads) {
      // After a crash, an incident can list a problem whose record was never stored.
      const isRecorded = openWithKey(key, snapshot) !== undefined;
      return isRecorded || !areInstancesLive(slowPolls.instances, nowMs)
        ? 'unobserved'
        : { outcome: 'superseded' };
    }
    const workload = instanceEvidence.workloads.get(subject.member ?? '');
    if (workload?.end?.outcome === 'recovered' && hasUnwatched(problem, 'pending', situation))
      return { outcome: 'unmonitored' };
    return workload?.end ? { ...workload.end, params: workload.params } : { outcome: 'unmonitored' };
  },
  amend({ subject, params, end }, { snapshot: { instanceEvidence } }) {
    if (instanceEvidence === undefined) return undefined;
    const workload = instanceEvidence.workloads?.get(subject.member ?? '');
    const isSame = workload?.end?.outcome === 'recovered' && workload.since.atMs < (end?.atMs ?? 0);
    // The instances can run again before the uptime shows that their host has rebooted.
    const hasRebooted = isSame && params.hostRebooted === null && workload.params.hostRebooted === true;
    const hosts = [subject.member, ...namesIn({ params }, 'healedTo')];
    const isInDoubt =
      end?.outcome === 'recovered' &&
      [...instanceEvidence.undecided.values()].some((each) => hosts.includes(each));
    return withDoubt(hasRebooted ? workload.params : params, isInDoubt);
  },
  key: ({ subject }) => workloadKey(subject.member),
  causedBy: ({ subject, since }, others) => outageBehind(subject.member, since.atMs, others),
  notifies: 'with-cause',
  label: 'awaiting instances',
  noun: 'the instances on ',
  isPlural: true,
  wording: {
    present: presentOf,
    past: pastOf,
    recovering: did('are recovering'),
    resolved: resolvedOf,
  },
  groupBy: ({ key }) => key,
  sentence({ first }, situation) {
    const { member } = first.subject;
    if (countOf(first, 'healed') > 0) return healingSentence(first, situation.product);
    // The sentence about the outage covers the instances for as long as it lasts.
    if (outageBehind(member, Infinity, recordsOf(situation)) !== undefined) return null;
    const names = listedNames(first, 'pending');
    return isSeenDown(first) && situation.memberNamed(member)?.probe.state === 'answering'
      ? `${member} is back. Still down: ${names}.`
      : `Not yet seen running after the outage of ${member}: ${names}.`;
  },
  nextStep: ({ subject }) =>
    `${subject.member} had an outage. If it does not start its instances by itself, start them.`,
};
