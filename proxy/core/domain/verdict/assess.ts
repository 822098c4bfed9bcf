/** Computes a cluster's health verdict: a severity level, a summary sentence and a list of reasons. */

import type { HistoryPoint } from '#core/wire/history-point.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Level, Reason, ReasonCode, Verdict } from '#core/wire/verdict.ts';
import { isFresh } from '../freshness.ts';
import { describeReducedCoverage } from '../instances/instance-coverage.ts';
import { hasNoRoute, isJoining } from '../members/member-status.ts';
import { isStandalone } from '../members/standalone.ts';
import { awaitingVote } from '../problems/kinds/roles.ts';
import { namesWithBe, namesWithHave, otherProblemsSuffix } from '../problems/phrases.ts';
import { openProblems, reasonsOf } from '../problems/reasons.ts';
import {
  type FormatTime,
  type Situation,
  cannotSeeInstances,
  membersWhere,
  situationOf,
} from '../problems/situation.ts';
import { dataGapMs, isInDataGap, noDataFor } from './recording-gap.ts';

const levelOf = (reason: Reason): Level => (reason.level === 'notice' ? 'ok' : reason.level);

/**
 * Assesses a snapshot at `nowMs` (proxy clock). The result depends on the time: an `ok` snapshot becomes
 * `unknown` after three poll intervals. Times in sentences are in UTC unless `formatTime` is given.
 */
export function assess(snapshot: ClusterSnapshot, nowMs: number, formatTime?: FormatTime): Verdict {
  const situation = situationOf(snapshot, nowMs, formatTime);
  const { quorum } = situation;
  const reasons = reasonsOf(openProblems(situation), situation);
  const [worst] = reasons;
  const level = worst === undefined ? 'ok' : levelOf(worst);
  return { level, sentence: headline(reasons) ?? healthySentence(situation), quorum, reasons };
}

/**
 * Assesses a past snapshot. During a data gap, reports "No data" once the last verdict has expired, instead of
 * blaming the cluster for the stale data.
 */
export function assessAtTime(snapshot: ClusterSnapshot, moment: HistoryPoint): Verdict {
  const verdict = assess(snapshot, moment.atMs);
  if (moment.state === 'before')
    return { ...verdict, sentence: 'No data: the history starts later.', reasons: [] };
  // History omits the problems once they have expired.
  const isCurrent = snapshot.problems !== undefined || isFresh(snapshot.parts.members, snapshot, moment.atMs);
  if (!isInDataGap(moment) || (isCurrent && verdict.level !== 'unknown')) return verdict;
  return {
    ...verdict,
    level: 'unknown',
    sentence: `${noDataFor(dataGapMs(snapshot, moment.atMs))}.`,
    reasons: [],
  };
}

/** Reason codes for maintenance. Their text replaces the usual "all members are online" summary. */
const MAINTENANCE_CODES: ReadonlySet<ReasonCode> = new Set([
  'evacuating',
  'restoring',
  'down-for-maintenance',
]);

const isMaintenanceNotice = ({ code }: Reason): boolean => MAINTENANCE_CODES.has(code);

/** Returns the reason with which the summary sentence begins, unless the cluster is simply healthy. */
export const leadingReason = (reasons: readonly Reason[]): Reason | undefined =>
  reasons.find(({ level }) => level !== 'notice') ?? reasons.find(isMaintenanceNotice);

/** Builds the summary sentence. Returns null if there is no problem or maintenance to report. */
function headline(reasons: readonly Reason[]): string | null {
  const problems = reasons.filter(({ level }) => level !== 'notice');
  const [worst, ...others] = problems;
  const [notice, ...otherNotices] = reasons.filter(isMaintenanceNotice);
  const problemText = worst === undefined ? null : worst.text + otherProblemsSuffix(worst, others);
  if (notice === undefined) return problemText;
  if (problemText === null) return notice.text + otherProblemsSuffix(notice, otherNotices.slice(0, 1));
  return notice.code === 'evacuating' ? `${problemText} ${notice.text}` : problemText;
}

/** Builds the summary sentence for a cluster in which every member is online or in maintenance. */
function healthySentence(situation: Situation): string {
  const count = situation.snapshot.members.length;
  const evacuated = membersWhere(situation, (lxd) => lxd.shape === 'evacuated');
  const online = count - evacuated.length;
  const isProbed = situation.seen.every(({ probe }) => probe.state !== 'pending');
  const clauses = isStandalone(situation.snapshot)
    ? ['The server is online and reachable']
    : [`${onlineClause(count, online)}${isProbed ? ' and reachable' : ''}`];
  if (evacuated.length > 0 && evacuated.length < count)
    clauses.push(`${namesWithBe(evacuated)} in maintenance`);
  const limit = describeCoverage(situation);
  return `${[...clauses, ...pendingClauses(situation)].join('; ')}.${limit === null ? '' : ` ${limit}`}`;
}

/** Describes the healthy members that still wait for a vote or for their first probe. */
export function pendingClauses(situation: Situation): string[] {
  const returning = awaitingVote(situation);
  const pending = membersWhere(situation, (_lxd, { state }) => state === 'pending');
  const joining = pending.filter(({ probe }) => isJoining(probe));
  const unprobed = pending.filter(({ probe }) => !hasNoRoute(probe) && !isJoining(probe));
  return [
    ...(joining.length > 0 ? [`${namesWithBe(joining)} joining the cluster`] : []),
    ...(returning.length > 0 ? [`${namesWithBe(returning)} waiting for a database vote`] : []),
    ...(unprobed.length > 0 ? [`${namesWithHave(unprobed)} not been probed yet`] : []),
  ];
}

/** Returns null if Rollcall monitors all instances. */
export const describeCoverage = (situation: Situation): string | null =>
  cannotSeeInstances(situation)
    ? 'Instances are not monitored.'
    : describeReducedCoverage(situation.snapshot.rings, situation.nowMs);

export function onlineClause(members: number, online: number): string {
  const state = online === 0 ? 'in maintenance' : 'online';
  if (online > 0 && online < members)
    return `${online} of ${members} members ${online === 1 ? 'is' : 'are'} ${state}`;
  if (members === 1) return `The only member is ${state}`;
  return `${members === 2 ? 'Both' : `All ${members}`} members are ${state}`;
}
