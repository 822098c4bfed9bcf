import type { ClusterSummary } from '#core/wire/api.ts';
import type { Assessment, BriefingItem, ProblemSummary } from '#core/wire/briefing.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { spareVotersOf } from '../account/spare-voters.ts';
import { assessmentOf } from '../briefing/assessment.ts';
import { briefingOf } from '../briefing/briefing.ts';
import { isSnapshotCurrent } from '../freshness.ts';
import { memberStates, memberGroupsOf } from '../members/listed-members.ts';
import { reportedStatusOf } from '../members/member-status.ts';
import { isStandalone } from '../members/standalone.ts';
import { situationOf } from '../problems/situation.ts';
import { assess, leadingReason } from './assess.ts';
import { confirmedFaults, rankedFaults } from './attention.ts';
import { usageOf } from './cluster-usage.ts';
import { lookOfCluster } from './look.ts';

/** The cluster list is sent with every poll. */
const MAX_PROBLEMS = 10;

const currentBriefingOf = (snapshot: ClusterSnapshot, nowMs: number): BriefingItem[] =>
  isSnapshotCurrent(snapshot, snapshot.parts.members, nowMs)
    ? assessmentOf(snapshot).briefing
    : briefingOf(situationOf(snapshot, nowMs));

/** History confirms only the outage of a whole cluster, so a past time lists the unconfirmed faults too. */
function problemsOf(snapshot: ClusterSnapshot, nowMs: number, past?: Assessment): ProblemSummary[] {
  const faults = past ? rankedFaults(past.briefing) : confirmedFaults(currentBriefingOf(snapshot, nowMs));
  return faults.map(({ key, level, title, sinceMs, witnessed, standing, nextStep }) => ({
    key,
    level,
    title,
    sinceMs,
    ...(witnessed !== undefined && { witnessed }),
    standing,
    ...(!past && nextStep !== null && { advice: nextStep.text }),
  }));
}

/**
 * Summarizes a cluster for the cluster list. `past` is the assessment of a snapshot from history.
 */
export function summaryOf(snapshot: ClusterSnapshot, nowMs: number, past?: Assessment): ClusterSummary {
  const verdict = past?.verdict ?? assess(snapshot, nowMs);
  const { cluster, members, parts, rollCallIntervalMs, incident, maintenanceRun } = snapshot;
  const { level, sentence, quorum } = verdict;
  const reason = leadingReason(verdict.reasons);
  const problems = level === 'ok' ? [] : problemsOf(snapshot, nowMs, past);
  const isUnreachable = lookOfCluster({ level, problems }) === 'unreachable';
  const spareVoters = quorum.state === 'holds' ? spareVotersOf(situationOf(snapshot, nowMs)) : undefined;
  const statuses: Record<string, number> = {};
  for (const member of members) {
    const { word } = reportedStatusOf(member, snapshot, nowMs);
    statuses[word] = (statuses[word] ?? 0) + 1;
  }
  return {
    key: cluster.key,
    name: cluster.name,
    demo: cluster.demo,
    product: cluster.product,
    serverVersion: cluster.serverVersion,
    level,
    sentence,
    ...(reason !== undefined && { leadingReason: { code: reason.code, text: reason.text } }),
    quorumSentence: quorum.sentence,
    ...(spareVoters !== undefined && { spareVoters }),
    memberCount: members.length,
    ...(isStandalone(snapshot) && { standalone: true }),
    statuses,
    memberGroups: memberGroupsOf(memberStates(snapshot, nowMs, verdict, isUnreachable)),
    usage: usageOf(snapshot, nowMs),
    ...(problems.length > 0 && { problems: problems.slice(0, MAX_PROBLEMS) }),
    ...(problems.length > MAX_PROBLEMS && { omittedProblems: problems.length - MAX_PROBLEMS }),
    observedAtMs: parts.members.observedAtMs,
    rollCallIntervalMs,
    ...(cluster.ownHost && { ownHost: cluster.ownHost }),
    ...(incident !== undefined && { incident }),
    ...(maintenanceRun !== undefined && { maintenanceRun }),
  };
}

type SummarySource = {
  view(): { snapshot: ClusterSnapshot; changes: readonly { id: number }[] };
  labels(): ClusterSummary['labels'];
};

export const summariesOf = (clusters: readonly SummarySource[], nowMs: number): ClusterSummary[] =>
  clusters.map(({ view, labels }) => {
    const { snapshot, changes } = view();
    return { ...summaryOf(snapshot, nowMs), labels: labels(), lastChangeId: changes[0]?.id };
  });
