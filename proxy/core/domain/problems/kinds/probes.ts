/** Probes that are outdated, slow or impossible. */

import { memberCondition } from '#core/domain/conditions.ts';
import { anyServerResponds } from '#core/domain/database/reachability.ts';
import { isEvacuatedByOperator } from '#core/domain/maintenance/maintenance.ts';
import { formatLatency, hasNoRoute, probeStatusOf } from '#core/domain/members/member-status.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Since } from '#core/wire/since.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { type ProblemKind, did, has, is, seenAt, subjectOf, was } from '../kind.ts';
import { durationSuffix, namesOf, namesWithBe, singularOrPlural } from '../phrases.ts';
import { RECOVERED, byMember, byMemberList } from '../recovery.ts';
import { membersWhere } from '../situation.ts';

const lastProbed = ({ probe }: Member): Since => ({
  atMs: probe.observedAtMs ?? probe.since.atMs,
  witnessed: true,
});

/** An old probe result must never be shown as current. */
export const probeStale: ProblemKind = {
  detect: (situation) =>
    anyServerResponds(situation.snapshot, situation.nowMs)
      ? membersWhere(situation, (_lxd, { state }) => state === 'unknown').map((member) => ({
          subject: subjectOf(member),
          level: 'unknown',
          since: lastProbed(member),
        }))
      : [],
  recovery: byMember(({ probe }, { snapshot, nowMs }) =>
    probeStatusOf(probe, snapshot, nowMs).state === 'unknown' ? 'unobserved' : RECOVERED,
  ),
  notifies: 'faults',
  label: 'not probed',
  wording: { present: is('not being probed'), past: was('not probed'), resolved: is('being probed again') },
  sentence: ({ members }, { nowMs }) =>
    `${namesOf(members)} not probed${durationSuffix(members, lastProbed, nowMs)}: reachability unknown.`,
  nextStep: () => "Check the load on Rollcall's host.",
};

/** After its start, Rollcall needs this long to learn a member's usual response time. */
const LATENCY_BASELINE_MS = 5 * MINUTE_MS;

export const slow: ProblemKind = {
  detect: (situation) =>
    membersWhere(situation, (_lxd, probe) => probe.slow === true).map((member) => ({
      subject: subjectOf(member),
      level: 'notice',
      since: seenAt(member.probe.slow?.sinceMs ?? null),
      isPlanned: isEvacuatedByOperator(member),
    })),
  recovery: byMember((member, { snapshot, nowMs }, { since }) => {
    const { watchedSinceMs } = snapshot;
    const hasBaseline =
      (since?.atMs ?? 0) > watchedSinceMs || Math.abs(nowMs - watchedSinceMs) >= LATENCY_BASELINE_MS;
    return hasBaseline && memberCondition(member, snapshot, nowMs) === 'up' ? RECOVERED : 'unobserved';
  }),
  notifies: 'all',
  delayMs: 5 * MINUTE_MS,
  label: 'slow',
  wording: {
    present: is('slow to respond'),
    past: was('slow to respond'),
    resolved: is('responding normally again'),
  },
  sentence({ members }) {
    const longest = Math.max(...members.map(({ probe }) => probe.latencyMs ?? 0));
    const usual = Math.max(...members.map(({ probe }) => probe.slow?.usualMs ?? 0));
    const upTo = singularOrPlural(members, '', 'up to ');
    return `${namesWithBe(members)} slow to respond: ${upTo}${formatLatency(longest)}, usually ${upTo}${formatLatency(usual)}.`;
  },
  nextStep: ({ subject }) => `Check the load on ${subject.member} and the network path to it.`,
};

/** Members on a private network cannot be probed. This is not a fault. */
export const outOfReach: ProblemKind = {
  detect: (situation) =>
    membersWhere(situation, (_lxd, { state }) => state === 'pending')
      .filter(({ probe }) => hasNoRoute(probe))
      .map((member) => ({ subject: subjectOf(member), level: 'notice' })),
  recovery: byMemberList,
  notifies: 'none',
  label: 'no route',
  wording: {
    present: has('no route from Rollcall'),
    past: did('had no route from Rollcall'),
    resolved: is('probed directly'),
  },
  sentence: ({ members }, { product }) =>
    `No route from here to ${namesOf(members)}: only ${product} reports ${singularOrPlural(members, 'its', 'their')} status, so a failure is noticed later.`,
  nextStep: null,
};
