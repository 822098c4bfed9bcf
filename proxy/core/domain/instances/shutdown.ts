/**
 * Recognizes an orderly shutdown. The daemon then stops each instance without a request or an operation, and exits.
 * A reboot cannot be distinguished from a power-off until the host returns.
 */

import type { Outage } from '#core/wire/disruption.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { hasRejoinedSince } from '../disruptions/outage.ts';
import { instanceId, isRunningStatus } from './instance.ts';
import {
  type DatabaseGap,
  type InstanceObservation,
  type InstanceRecord,
  isUndecided,
} from './interruption.ts';
import { isOfFailedStart, isRequested, restartOf } from './stop-evidence.ts';

/**
 * Returns when the first instance stopped, or null unless Rollcall saw every one stop. `records` and `instances` are
 * those of the member whose outage is given.
 */
export function shutdownOf(
  records: readonly InstanceRecord[],
  instances: readonly Instance[],
  { since: { atMs: outageAtMs }, contact }: Outage,
): number | null {
  const open = records.filter(
    (each) => isUndecided(each) && !isRequested(each.evidence) && !isOfFailedStart(each),
  );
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

/**
 * Returns since when a daemon that still responds has been stopping its instances, or null. It marks each one for a
 * start after the boot, which a crash does not. See `instancesShutdown` in lxd/instances.go.
 *
 * An evacuation sets the same mark, so the first stop must precede `judgedUpToMs`, by which time one would be known.
 * `isMarked` returns undefined without a reading that decides it.
 */
export function stoppingSince(
  records: readonly InstanceRecord[],
  isMarked: (record: InstanceRecord, stoppedAtMs: number) => boolean | undefined,
  { afterMs, judgedUpToMs, nowMs }: Record<'afterMs' | 'judgedUpToMs' | 'nowMs', number>,
): number | null {
  const stops = records.flatMap((record) => {
    const { evidence, by } = record;
    const isKnown = by?.kind === 'outage' && by.isShutdown === true && by.outageAtMs > afterMs;
    const atMs = evidence.stop?.seenAtMs ?? (isKnown ? evidence.seenDownAtMs : undefined) ?? 0;
    if (atMs <= afterMs || !isUndecided(record) || isRequested(evidence) || restartOf(evidence)) return [];
    const isNew = (by?.kind ?? 'outage') === 'outage' && atMs <= judgedUpToMs && isMarked(record, atMs);
    return (isKnown ? isMarked(record, atMs) !== false : isNew) ? atMs : [];
  });
  return stops.some((atMs) => nowMs - atMs < GRACE_MS.shutdown) ? Math.min(...stops) : null;
}

/**
 * Whether the mark of a stop proves no shutdown. Without the database, a daemon cannot remove it after a crash, and
 * sends the event once that write has timed out. See `onStop` in lxd/instance/drivers/driver_lxc.go.
 */
export const isMarkVoid = (stoppedAtMs: number, host: Member | undefined, gap: DatabaseGap | null): boolean =>
  (host !== undefined && hasRejoinedSince(host, stoppedAtMs)) ||
  (gap !== null &&
    stoppedAtMs >= gap.fromMs + GRACE_MS.lateEvent &&
    stoppedAtMs <= gap.toMs + GRACE_MS.lateEvent);

/** Whether the instance's member is shutting down, and is not known to have stopped it yet. */
export const awaitsStop = (
  { evidence, member, lastUsedAtMs }: InstanceRecord,
  { instance, disruptionOf }: InstanceObservation,
): boolean =>
  disruptionOf(member)?.phase === 'stopping' &&
  instance?.location === member &&
  instance.lastUsedAtMs === lastUsedAtMs &&
  (evidence.stop ?? evidence.seenDownAtMs) === undefined;

/** An instance that its host has shut down stays down until it is read again. */
export const isShutDown = ({ by }: InstanceRecord): boolean =>
  by?.kind === 'outage' && by.isShutdown === true && by.downSince !== undefined;
