/** Detects the start and end of problems with pools, networks and instances between two snapshots. */

import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { InstanceProblem, InstanceProblemKind } from '#core/wire/instance-problem.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { UnavailableResource } from '#core/wire/unavailable.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { operationNoun } from '../instances/instance-requests.ts';
import { OUTCOMES } from '../problems/outcomes.ts';
import { afterCause } from '../problems/phrases.ts';
import { endOf, isMemberOutage } from '../problems/record.ts';
import { isFromSensor } from '../problems/sensor-reading.ts';
import { describeDependents, resourceKey } from '../resources/unavailable.ts';

type ProblemChange = Omit<Change, 'atMs'>;

/** The values of `Change.after` for instance problems. Do not reword them, because history stores them. */
export const INSTANCE_PROBLEM_PHASES = {
  stopped: 'stopped without a request',
  'not-restarted': 'did not come back after its host restarted',
  error: 'is in Error',
  'restart-loop': 'restarts in a loop',
  frozen: 'stays frozen',
  ended: 'no longer has a problem',
} as const satisfies Record<InstanceProblemKind | 'ended', string>;

/** The values of `Change.after` for pools and networks, which history also stores. */
const RESOURCE_PHASES = { started: 'unavailable', ended: 'no longer unavailable' } as const;

export const PROBLEM_CHANGES: readonly ChangeKind[] = ['pool', 'network', 'instance-problem'];

/** Returns a function that finds the problem whose start a change has logged. */
export function problemOfChange(
  problems: readonly ProblemRecord[],
): (change: Change) => ProblemRecord | undefined {
  const byName = Map.groupBy(
    problems.filter((each) => !isFromSensor(each)),
    ({ subject }) => qualifiedName({ ...subject, name: subject.name ?? '' }),
  );
  const outages = Map.groupBy(problems.filter(isMemberOutage), ({ subject }) => subject.member);
  return ({ kind, before, after, member, atMs }) => {
    if ((kind === 'answering' && after !== 'answering') || (kind === 'status' && after === 'Offline'))
      return outages.get(member)?.find((each) => each.since.atMs <= atMs && atMs < endOf(each));
    const isEnd = after === INSTANCE_PROBLEM_PHASES.ended || after === RESOURCE_PHASES.ended;
    if (isEnd || !PROBLEM_CHANGES.includes(kind)) return undefined;
    return byName
      .get(before ?? '')
      ?.findLast(
        ({ code, subject, since, end }) =>
          since.atMs <= atMs &&
          atMs <= (end?.atMs ?? atMs) &&
          (kind === 'instance-problem'
            ? subject.kind === 'instance'
            : code === `${kind}-unavailable` && subject.member === member),
      );
  };
}

const missingFrom = <T>(items: readonly T[], others: readonly T[], keyOf: (item: T) => string): T[] => {
  const keys = new Set(others.map(keyOf));
  return items.filter((item) => !keys.has(keyOf(item)));
};

const noteOf = (resource: UnavailableResource): string | null =>
  [resource.since.witnessed ? null : 'It may have failed before this check.', describeDependents([resource])]
    .filter((sentence) => sentence !== null)
    .join(' ') || null;

/** `gapStartMs` is the last observation before a data gap, or null if there was no gap. */
export function resourceChanges(old: Member, member: Member, gapStartMs: number | null): ProblemChange[] {
  if (old.unavailable === member.unavailable) return [];
  const [previous, current] = [old.unavailable ?? [], member.unavailable ?? []];
  const change = (resource: UnavailableResource, after: string, note: string | null): ProblemChange => ({
    kind: resource.kind,
    member: member.server_name,
    before: qualifiedName(resource),
    after,
    note,
    sinceMs: gapStartMs,
  });
  return [
    ...missingFrom(previous, current, resourceKey).map((each) =>
      change(each, RESOURCE_PHASES.ended, describeDependents([each])),
    ),
    ...missingFrom(current, previous, resourceKey).map((each) =>
      change(each, RESOURCE_PHASES.started, noteOf(each)),
    ),
  ];
}

const problemKey = (problem: InstanceProblem): string => `${problem.kind}/${qualifiedName(problem)}`;

/** An operation, an evacuation or healing explains a stop, which the phrase for its kind would misstate. */
function startPhrase({ kind, cause, operation }: InstanceProblem): string {
  if (kind === 'stopped' && operation)
    return `was still stopped after its ${operationNoun(operation.description)}${operation.error === null ? '' : ' failed'}`;
  return kind === 'error' || cause === undefined || cause.kind === 'outage'
    ? INSTANCE_PROBLEM_PHASES[kind]
    : `was still stopped ${afterCause(cause.kind, cause.member, cause.failed === true)}`;
}

/** The phrase that follows the instance's name. A stop that was not observed may have been requested. */
export const instancePhrase = (after: string | null, sinceMs: number | null): string | null =>
  after === INSTANCE_PROBLEM_PHASES.stopped && sinceMs !== null
    ? 'stopped, and no request was observed'
    : after;

function outcomeOf({ project, name }: InstanceProblem, { problems = [] }: ClusterSnapshot): string | null {
  const [latest] = problems
    .filter(
      ({ subject }) => subject.kind === 'instance' && subject.name === name && subject.project === project,
    )
    .filter((each) => !isFromSensor(each))
    .toSorted((a, b) => b.seenAtMs - a.seenAtMs);
  const outcome = latest?.end?.outcome;
  if (outcome === undefined) return null;
  return outcome === 'recovered' ? 'is running again' : OUTCOMES[outcome][0];
}

/** For display, replaces the stored phrase for the end of a problem with how it ended. */
export function withOutcome<T extends Change>(change: T): T {
  const { kind, after, note } = change;
  if (!PROBLEM_CHANGES.includes(kind)) return change;
  if (after === RESOURCE_PHASES.ended) return { ...change, after: 'available again' };
  return after === INSTANCE_PROBLEM_PHASES.ended && note !== null
    ? { ...change, after: note, note: null }
    : change;
}

export function instanceProblemChanges(before: ClusterSnapshot, after: ClusterSnapshot): ProblemChange[] {
  if (before.instanceProblems === after.instanceProblems) return [];
  const [previous, current] = [before.instanceProblems ?? [], after.instanceProblems ?? []];
  const subject = (problem: InstanceProblem) =>
    ({ kind: 'instance-problem', member: problem.member, before: qualifiedName(problem) }) as const;
  return [
    ...missingFrom(previous, current, qualifiedName).map((problem) => ({
      ...subject(problem),
      after: INSTANCE_PROBLEM_PHASES.ended,
      note: outcomeOf(problem, after),
      sinceMs: null,
    })),
    ...missingFrom(current, previous, problemKey).map((problem) => ({
      ...subject(problem),
      after: startPhrase(problem),
      note:
        [problem.outOfMemory && 'out of memory', !problem.watched && 'not watched']
          .filter(Boolean)
          .join(', ') || null,
      sinceMs: problem.lastRunningAtMs ?? null,
    })),
  ];
}
