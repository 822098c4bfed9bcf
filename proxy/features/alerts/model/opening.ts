/** Decides which problems open an incident or join one. */

import { isClusterOutage } from '#core/domain/account/seriousness.ts';
import { isLeader } from '#core/domain/database/roles.ts';
import { namesIn } from '#core/domain/instances/instance-lists.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isConsequence } from '#core/domain/problems/interval.ts';
import {
  UPGRADE_KEY,
  isMemberOutage,
  isOpenProblem,
  isUnknownWorkload,
  memberDownKey,
} from '#core/domain/problems/record.ts';
import { KINDS } from '#core/domain/problems/registry.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { type Decision, type IncidentReason, aboutIncident, isActedOn } from './decisions.ts';
import { fromRecord } from './problem-update.ts';
import {
  type Moment,
  type RecordsByKey,
  causesOf,
  delayOf,
  isDaemonOutage,
  isOutage,
  isPending,
  openByKey,
  revise,
} from './tracked-problem.ts';

/** An outage of the whole cluster stands for the outages of its members, and an upgrade for its restarts. */
const standsFor = (problem: TrackedProblem, { params }: ProblemRecord): boolean =>
  isClusterOutage(problem) || (problem.key === UPGRADE_KEY && params.isDaemonOnly === true);

/**
 * Whether the record is a consequence that no incident would cover, because its cause ended too soon to be notified,
 * or was found only afterward.
 */
export function isOrphan(record: ProblemRecord, tracked: readonly TrackedProblem[]): boolean {
  if (KINDS[record.code].notifies !== 'with-cause' || !isOpenProblem(record) || !isConsequence(record))
    return false;
  // The instances of a member that waits for an upgrade cannot be read.
  const covers = (problem: TrackedProblem): boolean =>
    problem.key === record.causedBy ||
    standsFor(problem, record) ||
    (problem.key === UPGRADE_KEY && isUnknownWorkload(record));
  return !tracked.some((each) => (each.isOpen || isPending(each)) && covers(each));
}

/** The causes, failed instances and member outages of the open incident. */
type Notified = { causes: ReadonlySet<string>; failed: ReadonlySet<string>; away: ReadonlySet<string> };

const notifiedIn = (open: readonly TrackedProblem[]): Notified => ({
  causes: causesOf(open),
  failed: new Set(open.flatMap((each) => namesIn(each, 'failed'))),
  away: new Set(open.filter(isMemberOutage).map(({ key }) => key)),
});

/** An instance that an open outage left down has already lasted for the delay, even if its cause is unknown. */
function isLeftDown({ code, causedBy = '', subject }: TrackedProblem, { causes, failed }: Notified): boolean {
  const { project = 'default', name } = subject;
  const hasFailed = failed.has(qualifiedName({ project, name: name ?? '' }));
  if (code === 'instance-not-restarted') return hasFailed || causes.has(causedBy);
  return code === 'instance-stopped' && hasFailed;
}

/** The election after the leader's notified outage is no news. One that outlasts its limit becomes `database-silent`. */
function isElectionAfterOutage(problem: TrackedProblem, { away }: Notified, { situation }: Moment): boolean {
  if (problem.code !== 'electing' || !away.has(problem.causedBy ?? '')) return false;
  const leaders = situation.snapshot.members.filter(({ roles }) => isLeader(roles));
  return leaders.every(({ server_name }) => away.has(memberDownKey(server_name)));
}

const remainingDelayMs = (problem: TrackedProblem, { afterMs, nowMs }: Moment): number =>
  problem.firstSeenMs + delayOf(problem, afterMs) - nowMs;

function decideAlone(problem: TrackedProblem, notified: Notified, moment: Moment): IncidentReason {
  if (problem.status === 'clear') return 'ended-within-delay';
  if (problem.status === 'unobserved') return 'not-observed';
  if (problem.status === 'recovering') return 'recovering';
  if (isElectionAfterOutage(problem, notified, moment)) return 'election-after-outage';
  if (isLeftDown(problem, notified)) return 'left-down';
  return remainingDelayMs(problem, moment) <= 0 ? 'delay-passed' : 'within-delay';
}

/** Decides about each problem that is not open. One that is due takes along the younger ones of the same failure. */
function decideOpening(
  problems: readonly TrackedProblem[],
  unexcused: readonly TrackedProblem[],
  moment: Moment,
): Map<string, IncidentReason> {
  const { open = [], waiting = [] } = Object.groupBy(problems, ({ isOpen }) => (isOpen ? 'open' : 'waiting'));
  const notified = notifiedIn(open);
  const alone = waiting.map((problem) => ({ problem, reason: decideAlone(problem, notified, moment) }));
  // A message about a member must not omit that it is down.
  const failing = new Set(
    waiting.filter((each) => isPending(each) && isMemberOutage(each)).map(({ subject }) => subject.name),
  );
  const failureOf = (problem: TrackedProblem): string =>
    isOutage(problem) || (problem.subject.kind === 'member' && failing.has(problem.subject.name))
      ? 'outage'
      : problem.cause;
  const due = [...unexcused, ...alone.flatMap(({ problem, reason }) => (isActedOn(reason) ? problem : []))];
  const dueFailures = new Set(due.map(failureOf));
  // A daemon that is down is expected during an upgrade, so the upgrade's message does not shorten its delay.
  const dueBesideUpgrade = new Set(due.filter(({ key }) => key !== UPGRADE_KEY).map(failureOf));
  const isTakenAlong = (problem: TrackedProblem): boolean =>
    (isDaemonOutage(problem) ? dueBesideUpgrade : dueFailures).has(failureOf(problem)) &&
    remainingDelayMs(problem, moment) <= moment.afterMs;
  return new Map(
    alone.map(({ problem, reason }) => [
      problem.key,
      reason === 'within-delay' && isTakenAlong(problem) ? 'same-failure' : reason,
    ]),
  );
}

/** An upgrade that shows only at its end joins the outages that its restarts have opened, without a message. */
function findLateUpgrade(
  problems: readonly TrackedProblem[],
  records: RecordsByKey,
  { afterMs, nowMs }: Moment,
): TrackedProblem[] {
  const record = records.get(UPGRADE_KEY);
  const open = openByKey(problems);
  if (record?.state !== 'recovering' || open.has(UPGRADE_KEY)) return [];
  // It would otherwise join again after its own end has been notified.
  if (nowMs - (record.end?.atMs ?? nowMs) > afterMs / 2) return [];
  const cause = [...open.values()].find(
    (each) => (isClusterOutage(each) || isMemberOutage(each)) && each.startedAtMs >= record.since.atMs,
  );
  return cause ? [{ ...fromRecord(record, nowMs), follows: cause.key, isOpen: true, revision: 1 }] : [];
}

/** Returns the faults that an open problem has caused and that are not notified themselves. */
function findConsequences(
  problems: readonly TrackedProblem[],
  records: RecordsByKey,
  nowMs: number,
): TrackedProblem[] {
  const open = openByKey(problems);
  const ofCluster = [...open.values()].filter(({ subject }) => subject.kind === 'cluster');
  const pending = new Set(
    problems.filter((each) => isPending(each) && isClusterOutage(each)).map(({ key }) => key),
  );
  return [...records.values()].flatMap((record): TrackedProblem[] => {
    const { key, causedBy, state: status } = record;
    if (causedBy === undefined || open.has(key) || !isOpenProblem(record) || !isConsequence(record))
      return [];
    // It joins with the message about its own cause.
    if (pending.has(causedBy)) return [];
    const cause = open.get(causedBy) ?? ofCluster.find((each) => standsFor(each, record));
    if (cause === undefined) return [];
    return [
      {
        ...fromRecord(record, nowMs),
        status,
        follows: cause.key,
        isOpen: true,
        isFlapping: false,
        revision: 1,
      },
    ];
  });
}

/**
 * Opens the problems that are due, and adds what follows from the open ones. `unexcused` are open problems that an
 * upgrade has just ceased to explain, and that are notified now.
 */
export function openDue(
  problems: readonly TrackedProblem[],
  unexcused: readonly TrackedProblem[],
  records: RecordsByKey,
  moment: Moment,
): { problems: TrackedProblem[]; decisions: Decision[] } {
  const reasons = decideOpening(problems, unexcused, moment);
  const all = new Map(problems.map((problem) => [problem.key, problem]));
  for (const problem of problems) {
    const reason = reasons.get(problem.key);
    if (reason !== undefined && isActedOn(reason))
      all.set(problem.key, revise({ ...problem, isOpen: true }, problem.isFlapping ? 'flapping' : 'began'));
  }
  const join = (problem: TrackedProblem): void => {
    all.set(problem.key, problem);
    reasons.set(problem.key, 'joins-cause');
  };
  for (const upgrade of findLateUpgrade([...all.values()], records, moment)) {
    // It is listed after the outages that it joins.
    all.delete(upgrade.key);
    join(upgrade);
  }
  for (const consequence of findConsequences([...all.values()], records, moment.nowMs)) join(consequence);
  return {
    problems: [...all.values()],
    decisions: [...reasons].map(([key, reason]) => aboutIncident(key, reason)),
  };
}
