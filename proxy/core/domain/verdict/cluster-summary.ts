import type { ClusterSummary } from '../../wire/api.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { Verdict } from '../../wire/verdict.ts';
import { listedMembers } from '../members/listed-members.ts';
import { reportedStatusOf } from '../members/member-status.ts';
import { assess, leadingReason } from './assess.ts';

/**
 * Summarizes a cluster for the cluster list. Pass `verdict` to override the one computed from the snapshot.
 */
export function summaryOf(
  snapshot: ClusterSnapshot,
  nowMs: number,
  verdict: Verdict = assess(snapshot, nowMs),
): ClusterSummary {
  const { cluster, members, parts, rollCallIntervalMs, incident, maintenanceRun } = snapshot;
  const { level, sentence, quorum } = verdict;
  const reason = leadingReason(verdict.reasons);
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
    memberCount: members.length,
    statuses,
    members: listedMembers(snapshot, nowMs, verdict),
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
