/** The outage of a standalone server, which the kinds `silent` and `unreachable` share. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { failureLabel } from '#core/domain/members/member-status.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { Outage } from '#core/wire/disruption.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Finding } from '../finding.ts';
import { type ProblemGroup, subjectOf } from '../kind.ts';
import type { Situation } from '../situation.ts';

/** Rollcall switches to another endpoint of the server within this time. */
const FAILOVER_MS = 10_000;

/** Undefined if the outage began with a refusal, whatever followed it. */
function refusingAfterSilenceAtMs(outage: Outage | undefined): number | undefined {
  const { silentSince = null, refusingAtMs } = outage ?? {};
  const wasSilentFirst =
    silentSince !== null && refusingAtMs !== undefined && silentSince.atMs < refusingAtMs;
  return wasSilentFirst ? refusingAtMs : undefined;
}

/** A host that was silent refuses connections while it boots. That is its outage ending, until the daemon is overdue. */
function isDaemonDue({ probe, disruption }: Member, nowMs: number): boolean {
  if (probe.failure?.kind !== 'refused') return false;
  const refusingAtMs = refusingAfterSilenceAtMs(disruption?.outage);
  return refusingAtMs === undefined || nowMs - refusingAtMs >= GRACE_MS.unread;
}

/**
 * No other member can confirm the outage. A refused connection shows that the daemon is down, while a missing
 * response can also be a fault in Rollcall's own network.
 */
export function standaloneOutage({ snapshot, seen: [only], nowMs }: Situation): Finding | null {
  if (!isStandalone(snapshot) || only?.probe.state !== 'silent') return null;
  const { since } = only.member.probe;
  const finding = { subject: subjectOf(only.member), since };
  if (only.lxd.stale) return { ...finding, level: isDaemonDue(only.member, nowMs) ? 'critical' : 'unknown' };
  return nowMs - since.atMs < FAILOVER_MS ? null : { ...finding, level: 'degraded' };
}

/** Returns null for a cluster. */
export function standaloneSentence(
  { first, members: [member] }: ProblemGroup,
  { snapshot, nowMs, product }: Situation,
): string | null {
  if (member === undefined || !isStandalone(snapshot)) return null;
  const { since, failure } = member.probe;
  const name = member.server_name;
  const duration = `${since.witnessed ? '' : 'at least '}${formatDuration(nowMs - since.atMs)}`;
  const refusingAtMs = refusingAfterSilenceAtMs(member.disruption?.outage);
  const refused = refusingAtMs === undefined ? duration : formatDuration(nowMs - refusingAtMs);
  if (first.level === 'critical')
    return `The ${product} daemon is down: ${name} has refused connections for ${refused}.`;
  const state = `${name} has been unreachable for ${duration} (${failureLabel(failure?.kind ?? 'timeout')})`;
  if (first.level === 'degraded') return `${state}, but another endpoint responds.`;
  return failure?.kind === 'refused'
    ? `${state}. The host is up, and its daemon may be starting.`
    : `${state}. The host or the network may be down.`;
}

/** The line below the title, where the pages add the duration. Returns undefined for a cluster. */
export function standaloneDetail(
  { first, members: [member] }: ProblemGroup,
  { snapshot, product }: Situation,
): string | undefined {
  if (member === undefined || !isStandalone(snapshot)) return undefined;
  if (first.level === 'critical') return `The host refuses connections, so the ${product} daemon is down.`;
  const kind = member.probe.failure?.kind ?? 'timeout';
  if (first.level === 'degraded') return `One endpoint fails (${failureLabel(kind)}), but another responds.`;
  return kind === 'refused'
    ? 'The host is up, and its daemon may be starting.'
    : `The host or the network may be down (${failureLabel(kind)}).`;
}
