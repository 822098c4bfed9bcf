/**
 * Recognizes an orderly shutdown. The daemon then stops each instance without a request or an operation, and exits.
 * A reboot cannot be distinguished from a power-off until the host returns.
 */

import type { Outage } from '../../wire/disruption.ts';
import type { Instance } from '../../wire/instance.ts';
import { instanceId, isRunningStatus } from './instance.ts';
import { type InstanceRecord, isUndecided } from './interruption.ts';
import { isRequested, restartOf } from './stop-evidence.ts';

/**
 * Returns when the first instance stopped, or null unless Rollcall saw every one stop. `records` and `instances` are
 * those of the member whose outage is given.
 */
export function shutdownOf(
  records: readonly InstanceRecord[],
  instances: readonly Instance[],
  { since: { atMs: outageAtMs }, contact }: Outage,
): number | null {
  const open = records.filter((each) => isUndecided(each) && !isRequested(each.evidence));
  const stops = open.flatMap(({ evidence, by }) => {
    const isCurrent = by === undefined || (by.kind === 'outage' && by.outageAtMs === outageAtMs);
    return isCurrent && restartOf(evidence) === undefined ? (evidence.stop?.seenAtMs ?? []) : [];
  });
  const interrupted = new Set(records.filter(isUndecided).map(instanceId));
  const isAnyRunning = instances.some(
    (each) => isRunningStatus(each.lastKnown?.status ?? each.status) && !interrupted.has(instanceId(each)),
  );
  // A single instance can also have died just before its host.
  const isOrderly =
    stops.length > 1 || contact === 'refusing' || open.some(({ evidence }) => evidence.withMember);
  return stops.length === 0 || !isOrderly || stops.length < open.length || isAnyRunning
    ? null
    : Math.min(...stops);
}
