/** Replaces the proxy's assessment of a cluster once it is too old to be shown as current. */

import { statementOf } from '~domain/briefing/statement.ts';
import { isFresh } from '~domain/freshness.ts';
import { ownHostInMaintenance } from '~domain/maintenance/maintenance-run.ts';
import { dataGapMs, noDataFor } from '~domain/verdict/recording-gap.ts';
import type { ClusterResponse, ClusterSummary, MemberGroup } from '~wire/api.ts';
import type { Assessment } from '~wire/briefing.ts';
import type { OwnHost } from '~wire/own-host.ts';

const QUORUM_UNKNOWN = 'Quorum unknown.';

/** The member is the first place to look if Rollcall is gone. */
export const cannotReach = (ownHost: OwnHost | null | undefined): string =>
  `This page cannot reach Rollcall${ownHost ? `, which runs on ${ownHost.member}` : ''}.`;

function whyNoData(
  { maintenanceRun, ownHost }: Pick<ClusterSummary, 'maintenanceRun' | 'ownHost'>,
  ageMs: number,
  proxyLost: boolean,
): string {
  if (!proxyLost) return 'This page has no current data.';
  const host = ownHostInMaintenance(maintenanceRun, ageMs);
  return host === null
    ? cannotReach(ownHost)
    : `Rollcall's host ${host} is in planned maintenance. This page returns by itself.`;
}

/**
 * Returns the assessment that applies at `nowMs`. Stale data lists no problems, because the cluster itself may
 * be healthy by now. OK also expires with the member list, which can be older than the snapshot.
 */
export function pageAssessment(
  view: Pick<ClusterResponse, 'snapshot' | 'moment' | 'verdict' | 'briefing'>,
  nowMs: number,
  proxyLost: boolean,
): Assessment {
  const { snapshot, moment, verdict } = view;
  const source = verdict.level === 'ok' ? snapshot.parts.members : snapshot;
  if (moment !== null || isFresh(source, snapshot, nowMs)) return view;
  const ageMs = verdict.level === 'ok' ? dataGapMs(snapshot, nowMs) : nowMs - snapshot.observedAtMs;
  const [title, detail] = [
    noDataFor(ageMs),
    whyNoData({ ...snapshot, ...snapshot.cluster }, ageMs, proxyLost),
  ];
  return {
    verdict: {
      level: 'unknown',
      sentence: `${title}. ${detail}`,
      quorum: { ...verdict.quorum, state: 'unknown', present: 0, headroom: 0, sentence: QUORUM_UNKNOWN },
      reasons: [],
    },
    briefing: [statementOf('unknown', title, detail)],
  };
}

function withUnknownStates({ domain, members, omitted = [] }: MemberGroup): MemberGroup {
  const count = omitted.reduce((sum, each) => sum + each.count, 0);
  return {
    domain,
    members: members.map(({ name }) => ({ name, state: 'unknown' })),
    ...(count > 0 && { omitted: [{ state: 'unknown', count }] }),
  };
}

/** Like `pageAssessment`, for an entry in the cluster list that the proxy built at `listedAtMs`. */
export function pageSummary(
  summary: ClusterSummary,
  listedAtMs: number,
  nowMs: number,
  proxyLost: boolean,
): ClusterSummary {
  if (isFresh({ observedAtMs: listedAtMs }, summary, nowMs)) return summary;
  const ageMs = nowMs - (summary.observedAtMs ?? listedAtMs);
  const {
    maintenanceRun: _run,
    leadingReason: _reason,
    usage: _usage,
    problems: _problems,
    spareVoters: _spareVoters,
    ...rest
  } = summary;
  return {
    ...rest,
    level: 'unknown',
    statuses: { Unknown: summary.memberCount },
    memberGroups: (summary.memberGroups ?? []).map(withUnknownStates),
    sentence: `${noDataFor(ageMs)}. ${whyNoData(summary, ageMs, proxyLost)}`,
    quorumSentence: QUORUM_UNKNOWN,
  };
}
