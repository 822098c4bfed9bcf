/** Selects what the band on a member's page states. */

import { isFaultItem, statementOf } from '~domain/briefing/statement.ts';
import { conclusionOf } from '~domain/members/conclusion.ts';
import { hasNoRoute, isJoining, isWaiting, probeStatusOf } from '~domain/members/member-status.ts';
import { UPGRADE_KEY } from '~domain/problems/record.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Level } from '~wire/verdict.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';

type MemberBriefing = { level: Level; items: BriefingItem[] };

export function memberBriefing(
  member: Member,
  {
    view: { snapshot },
    briefing,
    nowMs,
  }: Pick<ClusterDashboard, 'briefing' | 'nowMs'> & { view: Pick<ClusterDashboard['view'], 'snapshot'> },
): MemberBriefing {
  const name = member.server_name;
  const own = briefing
    .filter(({ members }) => members.includes(name))
    .map((item) => ({ ...item, ...item.byMember?.[name] }));
  const worst = own.find(isFaultItem);
  if (isWaiting(member, snapshot, nowMs) && (worst === undefined || worst.problems.includes(UPGRADE_KEY))) {
    const title = `${name} is waiting for the upgrade and serves no requests`;
    // The upgrade may have begun long before this member had to wait.
    const { atMs, witnessed } = member.probe.since;
    const first = { ...(worst ?? statementOf('degraded', title)), title, sinceMs: witnessed ? atMs : null };
    const level = first.level === 'notice' ? 'degraded' : first.level;
    return { level, items: [first, ...own.filter((each) => each !== worst)] };
  }
  if (worst !== undefined && worst.level !== 'notice')
    return { level: worst.level, items: [worst, ...own.filter((each) => each !== worst)] };
  const { word, shape, note, since } = conclusionOf(member, snapshot, nowMs);
  // The problem of the whole cluster explains why the member's status is unknown.
  const [headline] = briefing;
  if (shape === 'unknown' && headline?.level === 'unknown')
    return { level: 'unknown', items: [headline, ...own] };
  if (shape === 'unknown') {
    const title =
      note === null ? `The status of ${name} is unknown` : `${name} responds, but its status is unknown`;
    return { level: 'unknown', items: [statementOf('unknown', title, headline?.title), ...own] };
  }
  // Maintenance is the headline of its member, as it is of the cluster.
  if (own.length > 0 && (shape === 'evacuated' || own[0]?.key === headline?.key))
    return { level: 'ok', items: own };
  const isUnprobed =
    probeStatusOf(member.probe, snapshot, nowMs).state === 'pending' &&
    !hasNoRoute(member.probe) &&
    !isJoining(member.probe);
  const detail = isUnprobed ? 'It has not been probed yet.' : '';
  // A status without a problem, such as a silence during an election, is not known to be healthy.
  const level = shape === 'offline' ? 'unknown' : 'ok';
  const statement = statementOf(level, `${name} is ${word.toLowerCase()}`, detail);
  return { level, items: [{ ...statement, sinceMs: since?.witnessed ? since.atMs : null }, ...own] };
}
