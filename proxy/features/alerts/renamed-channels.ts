/** Recognizes renamed channels, so that they get their queued messages and the end of open incidents. */

import { createHash } from 'node:crypto';
import type { AlertChannel } from '#core/config/config.ts';
import type { StoredChannelStatus } from '#core/history/stored/alert-records.ts';
import type { IncidentState } from '#core/history/stored/incident-state.ts';
import { destinationOf } from '#core/outbound/destination.ts';

/** Covers everything that identifies a channel except its name and its secrets. */
export function fingerprintOf(channel: AlertChannel): string {
  const { type, clusters, members, levels, projects } = channel;
  // Fingerprints are stored, so an unused filter must not change them.
  const filters = [clusters, members, levels, ...(projects === null ? [] : [projects])];
  const identity = JSON.stringify([type, destinationOf(channel), ...filters]);
  return createHash('sha256').update(identity).digest('base64url');
}

/** Maps old names to new ones. Exactly one removed and one unused channel must share a fingerprint. */
export function findRenames(
  statuses: readonly StoredChannelStatus[],
  channels: readonly AlertChannel[],
): Map<string, string> {
  const removed = statuses.filter(({ name }) => channels.every((channel) => channel.name !== name));
  const unused = channels.filter(({ name }) => statuses.every((status) => status.name !== name));
  const renames = new Map<string, string>();
  for (const [fingerprint, [before, ...others]] of Map.groupBy(removed, (status) => status.fingerprint)) {
    const [after, ...alike] = unused.filter((channel) => fingerprintOf(channel) === fingerprint);
    if (before !== undefined && after !== undefined && others.length + alike.length === 0)
      renames.set(before.name, after.name);
  }
  return renames;
}

export function renameInState(state: IncidentState, renames: ReadonlyMap<string, string>): IncidentState {
  const rename = (name: string): string => renames.get(name) ?? name;
  return {
    ...state,
    introducedTo: state.introducedTo.map(rename),
    lastSent: state.lastSent.map((each) => ({ ...each, channel: rename(each.channel) })),
    alerts: state.alerts.map((alert) => ({ ...alert, channels: alert.channels?.map(rename) ?? null })),
    problems: state.problems.map((problem) => ({
      ...problem,
      notified: problem.notified.map((each) => ({ ...each, channel: rename(each.channel) })),
    })),
  };
}
