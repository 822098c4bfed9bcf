/** Words the facts about a cluster that can be unknown, out of date or taken from another source. */

import { isFresh } from '~domain/freshness.ts';
import { describeFact, readingsOf } from '~domain/members/readings.ts';
import { canHeal } from '~domain/server-behavior.ts';
import { DEFAULT_OFFLINE_THRESHOLD_S } from '~domain/server-timings.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { SECOND_MS } from '~domain/time.ts';
import type { ClusterThresholds } from '~wire/cluster-details.ts';
import type { ClusterIdentity, ClusterSnapshot } from '~wire/snapshot.ts';

const CONFIGURED = 'according to Rollcall’s configuration';

const lastKnown = (text: string): string => `Unknown, last known: ${text}`;

export function describeResponder(snapshot: ClusterSnapshot, nowMs: number): string | null {
  const name = snapshot.cluster.answeringMember;
  return name === null || isFresh(snapshot.parts.members, snapshot, nowMs) ? name : lastKnown(name);
}

export function describeLeader(snapshot: ClusterSnapshot, nowMs: number): string | null {
  const name = snapshot.leadership?.member;
  if (name === undefined) return null;
  const leader = snapshot.members.find(({ server_name }) => server_name === name);
  const role = leader && readingsOf(leader, snapshot, nowMs).role;
  return role?.value === 'leader' ? describeFact(name, role, nowMs) : lastKnown(name);
}

const asRead = (text: string, { failingSinceMs }: ClusterThresholds): string =>
  failingSinceMs === null ? text : lastKnown(text);

export function describeOfflineThreshold(thresholds: ClusterThresholds, cluster: ClusterIdentity): string {
  if (thresholds.offlineThresholdMs !== null)
    return asRead(formatPreciseDuration(thresholds.offlineThresholdMs), thresholds);
  // The snapshot's value can also be a reading from before a restart, so its source is not named.
  return `${formatPreciseDuration(cluster.offlineThresholdMs ?? DEFAULT_OFFLINE_THRESHOLD_S * SECOND_MS)} (assumed)`;
}

/** Returns null if the setting is neither readable nor configured. */
export function describeHealing(thresholds: ClusterThresholds, cluster: ClusterIdentity): string | null {
  const { healingThresholdMs: ms, configuredHealing } = thresholds;
  if (!canHeal(cluster)) return 'Not supported by this server';
  if (ms !== null) return asRead(ms === 0 ? 'Off' : `On, after ${formatPreciseDuration(ms)}`, thresholds);
  return configuredHealing === null ? null : `${configuredHealing ? 'On' : 'Off'}, ${CONFIGURED}`;
}
