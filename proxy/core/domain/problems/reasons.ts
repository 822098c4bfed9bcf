/** Renders the open problems of a snapshot as the reasons of a verdict. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Reason } from '#core/wire/verdict.ts';
import { isSnapshotCurrent } from '../freshness.ts';
import { clauseOf, predicateOf } from './describe.ts';
import { detectProblems } from './detect.ts';
import type { Detected } from './finding.ts';
import type { ProblemGroup } from './kind.ts';
import { earliest } from './phrases.ts';
import { LEVEL_RANK, atWorst, isOpenProblem } from './record.ts';
import { CODES, KINDS } from './registry.ts';
import type { Situation } from './situation.ts';

/**
 * Whether the recorded problems apply. They do not once the snapshot or its member list has become stale.
 */
function hasCurrentRecords({ snapshot, nowMs }: Situation): boolean {
  const { problems, parts } = snapshot;
  return (
    problems !== undefined &&
    parts.members.status !== 'pending' &&
    isSnapshotCurrent(snapshot, parts.members, nowMs)
  );
}

/** Returns the recorded problems. Stale data is assessed again, and keeps only their starts. */
export function openProblems(situation: Situation): Detected[] {
  const recorded = (situation.snapshot.problems ?? []).filter(isOpenProblem);
  if (hasCurrentRecords(situation)) return recorded;
  const starts = new Map(recorded.map(({ key, since }) => [key, since]));
  return [...detectProblems(situation).values()].map((found) => ({
    ...found,
    since: starts.get(found.key) ?? found.since,
  }));
}

/** Like `openProblems`, but as records, and with those that ended recently. */
export function currentRecords(situation: Situation): ProblemRecord[] {
  if (hasCurrentRecords(situation)) return situation.snapshot.problems ?? [];
  const unknownStart = { atMs: situation.nowMs, witnessed: false };
  return openProblems(situation).map((each) => ({
    ...each,
    since: each.since ?? unknownStart,
    seenAtMs: situation.nowMs,
  }));
}

/** The pages show a notice's sentence as it is, so it must not state what the instance's row calls Unknown. */
const isLastObserved = ({ awaitsEvidence, level, state, subject }: Detected): boolean =>
  awaitsEvidence === true || (level === 'notice' && subject.kind === 'instance' && state === 'unobserved');

function lastObservedSentence({ first, problems }: ProblemGroup): string {
  return `${clauseOf(problems, predicateOf(first, 'past'))} when last observed.`;
}

/** A reason with the problems that it describes. */
export type ReasonGroup = ProblemGroup & { reason: Reason };

function toReason(problems: readonly Detected[], situation: Situation): ReasonGroup[] {
  const [first] = problems;
  if (first === undefined) return [];
  const { code, level } = first;
  const named = new Set(problems.flatMap(({ members }) => members));
  const members = situation.snapshot.members.filter(({ server_name }) => named.has(server_name));
  const group = { first, problems, members };
  const text = isLastObserved(first) ? lastObservedSentence(group) : KINDS[code].sentence(group, situation);
  if (text === null) return [];
  const subjects = problems.flatMap(({ subject: { kind, name, ...place } }) =>
    kind === 'cluster' || kind === 'member' || name === null ? [] : { kind, name, ...place },
  );
  const since = earliest(problems.flatMap((problem) => problem.since ?? []));
  const reason: Reason = {
    code,
    level,
    members: members.map(({ server_name }) => server_name),
    ...(subjects.length > 0 && { subjects }),
    text,
    sinceMs: since?.atMs ?? null,
    ...(since?.witnessed === false && { witnessed: false }),
  };
  return [{ ...group, reason }];
}

function render(problems: readonly Detected[], situation: Situation): ReasonGroup[] {
  const groups = Map.groupBy(problems, (problem) =>
    JSON.stringify([
      problem.code,
      problem.level,
      isLastObserved(problem),
      KINDS[problem.code].groupBy?.(problem),
    ]),
  );
  return [...groups.values()]
    .flatMap((group) => toReason(group, situation))
    .toSorted(
      ({ reason: a }, { reason: b }) =>
        LEVEL_RANK[b.level] - LEVEL_RANK[a.level] || CODES.indexOf(a.code) - CODES.indexOf(b.code),
    );
}

/**
 * Returns the reasons, worst first. A fault that awaits evidence of its recovery is listed only if the verdict
 * would otherwise be OK, because any other fault is more useful and usually explains the lack of evidence.
 */
export function reasonGroups(problems: readonly Detected[], situation: Situation): ReasonGroup[] {
  const reasons = render(
    problems.filter(({ awaitsEvidence }) => !awaitsEvidence),
    situation,
  );
  if (reasons.some(({ reason }) => reason.level !== 'notice')) return reasons;
  const unconfirmed = problems
    .filter(({ awaitsEvidence, level, planned }) => awaitsEvidence && level !== 'notice' && !planned)
    .map((problem): Detected => ({ ...atWorst(problem), level: 'degraded' }));
  return [...render(unconfirmed, situation), ...reasons];
}

export const reasonsOf = (problems: readonly Detected[], situation: Situation): Reason[] =>
  reasonGroups(problems, situation).map(({ reason }) => reason);
