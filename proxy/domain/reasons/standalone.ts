/** The health rule for a standalone server that does not respond. */
import { formatDuration } from '../duration.ts';
import { failureLabel } from '../member-status.ts';
import { isStandalone } from '../standalone.ts';
import { type VerdictRule, createReason } from './situation.ts';

/** Rollcall switches to another endpoint of the server within this time. */
const FAILOVER_MS = 10_000;

/**
 * No other member can confirm the outage. A refused connection shows that the daemon is down, while a missing
 * response can also be a fault in Rollcall's own network.
 */
export const standaloneUnreachable: VerdictRule = ({ snapshot, seen: [only], nowMs, product }) => {
  if (!isStandalone(snapshot) || only?.ours.state !== 'silent') return [];
  const { member, lxd } = only;
  const { since, failure } = member.probe;
  const name = member.server_name;
  const duration = `${since.witnessed ? '' : 'at least '}${formatDuration(nowMs - since.atMs)}`;
  const unreachable = `${name} has been unreachable for ${duration} (${failureLabel(failure?.kind ?? 'timeout')})`;
  if (!lxd.stale) {
    if (nowMs - since.atMs < FAILOVER_MS) return [];
    return [
      createReason('silent', 'degraded', [member], `${unreachable}, but another endpoint responds.`, since),
    ];
  }
  if (failure?.kind === 'refused') {
    const text = `The ${product} daemon is down: ${name} has refused connections for ${duration}.`;
    return [createReason('silent', 'critical', [member], text, since)];
  }
  const text = `${unreachable}. The host or the network may be down.`;
  return [createReason('unreachable', 'unknown', [member], text, since)];
};
