/** Probes that are outdated, slow or impossible. */

import { memberCondition } from '#core/domain/conditions.ts';
import { anyServerResponds } from '#core/domain/database/reachability.ts';
import { isEvacuatedByOperator } from '#core/domain/maintenance/maintenance.ts';
import {
  formatLatency,
  hasNoRoute,
  isUnresolved,
  probeStatusOf,
} from '#core/domain/members/member-status.ts';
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

/** Members on a private network, or with a host name that only the cluster knows, cannot be probed. This is not a fault. */
export const outOfReach: ProblemKind = {
  detect: (situation) =>
    membersWhere(situation, (_lxd, { state }) => state === 'pending')
      .filter(({ probe }) => hasNoRoute(probe))
      .map((member) => ({
        subject: subjectOf(member),
        level: 'notice',
        params: isUnresolved(member.probe) ? { failure: 'dns' } : {},
      })),
  recovery: byMemberList,
  notifies: 'none',
  label: 'out of reach',
  wording: {
    present: ({ params }) =>
      has(params.failure ? 'a host name that does not resolve' : 'no route from Rollcall'),
    past: ({ params }) =>
      did(params.failure ? 'had a host name that did not resolve' : 'had no route from Rollcall'),
    resolved: is('probed directly'),
  },
  groupBy: ({ params }) => params.failure,
  sentence({ first, members }, { product }) {
    const form = (one: string, many: string): string => singularOrPlural(members, one, many);
    const cause = first.params.failure
      ? `The host ${form('name', 'names')} of ${namesOf(members)} ${form('does', 'do')} not resolve from here`
      : `No route from here to ${namesOf(members)}`;
    return `${cause}: only ${product} reports ${form('its', 'their')} status, so a failure is noticed later.`;
  },
  nextStep: ({ params }) =>
    params.failure
      ? "Add each name to DNS or to /etc/hosts on Rollcall's host. See docs/configuration.md#host-names."
      : '',
};
