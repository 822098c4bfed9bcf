/** Opens a record when a list or an event shows an interruption, and keeps it with its instance through a rename. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { isSameInstance } from '#core/domain/instances/identity.ts';
import { STOP_EVENTS, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import { UNKNOWN, instanceId, isRunningStatus } from '#core/domain/instances/instance.ts';
import { type InstanceRecord, isFinished, outcomeOf } from '#core/domain/instances/interruption.ts';
import { withEvent } from '#core/domain/instances/stop-evidence.ts';
import { CLOCK_SKEW_MS } from '#core/domain/server-timings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** Keyed by `instanceId`. */
export type Records = Map<string, InstanceRecord>;

/** The instances by `instanceId`, and when each was read. */
export type Readings = { byId: ReadonlyMap<string, Instance>; readAtMs(id: string): number };

/** `last` is the instance before the interruption. */
export const openRecord = (
  last: InstanceRef & Pick<Instance, 'location' | 'lastUsedAtMs' | 'evacuatedFrom'>,
  lastRunningAtMs: number | null,
  nowMs: number,
): InstanceRecord => ({
  project: last.project,
  name: last.name,
  member: last.location,
  ...(last.evacuatedFrom !== undefined && { origin: last.evacuatedFrom }),
  noticedAtMs: nowMs,
  lastRunningAtMs,
  lastUsedAtMs: last.lastUsedAtMs,
  evidence: {},
  state: { is: 'due', atMs: nowMs, dueAtMs: nowMs },
});

export function rename(records: Records, oldId: string, { project, name }: InstanceRef): void {
  const record = records.get(oldId);
  if (record === undefined) return;
  records.delete(oldId);
  records.set(instanceId({ project, name }), { ...record, project, name });
}

/** A move can change the creation time, and older servers give the copy a new UUID. */
const isReplaced = (old: Instance, instance: Instance): boolean =>
  old.location === instance.location && !isSameInstance(old, instance);

/**
 * Returns the temporary copy of an unlisted instance, under the instance's own name. LXD 5.0 deletes the original
 * before it renames the copy, so a move that fails in between must not count as a deletion.
 */
export function findMoveCopy(record: InstanceRecord, { byId }: Readings): Instance | undefined {
  if (record.by === undefined || record.by.kind === 'outage') return undefined;
  const earliestMs = (record.lastRunningAtMs ?? record.noticedAtMs) - CLOCK_SKEW_MS;
  const copy = [...byId.values()].find(
    ({ project, name, createdAtMs }) =>
      project === record.project && isMoveCopy(name) && (createdAtMs ?? Infinity) >= earliestMs,
  );
  return copy && { ...copy, name: record.name };
}

const isExpected = (status = ''): boolean => isRunningStatus(status) || status === 'Stopping';

export function applyList(
  records: Records,
  previous: Readings,
  current: Readings['byId'],
  nowMs: number,
): void {
  for (const [id, instance] of current) {
    const { name, status } = instance;
    let old = previous.byId.get(id);
    // After a restart, an instance that was already Unknown can lack its record.
    if ((old === instance && status !== UNKNOWN) || isMoveCopy(name)) continue;
    const record = records.get(id);
    if (old !== undefined && isReplaced(old, instance)) {
      if (record)
        records.set(id, { ...record, state: { is: 'idle', atMs: nowMs, reason: { kind: 'removed' } } });
      old = undefined;
    }
    if (record !== undefined && record.state.is !== 'running' && record.state.is !== 'idle') continue;
    // A reading can turn Unknown before it was compared, so `lastKnown` may already show the interruption.
    const isUnchanged =
      isRunningStatus(instance.lastKnown?.status ?? '') && instance.lastUsedAtMs === old?.lastUsedAtMs;
    const known = old && (old.lastKnown ?? { status: old.status, atMs: previous.readAtMs(id) });
    const before = [isUnchanged ? instance.lastKnown : known, instance.lastKnown].find((each) =>
      isExpected(each?.status),
    );
    const lastRunningAtMs = record && !isFinished(record) ? null : (before?.atMs ?? null);
    const isInterrupted = isRunningStatus(status)
      ? old !== undefined && old.lastUsedAtMs !== instance.lastUsedAtMs
      : status === 'Stopped' || status === 'Error' || status === UNKNOWN;
    if (lastRunningAtMs === null ? status === 'Error' && known?.status !== status : isInterrupted)
      records.set(id, openRecord(old ?? instance, lastRunningAtMs, nowMs));
  }
}

/** Takes the readings around a time without any. Only its start time shows that an instance has run in between. */
export function applyUnseenStarts(records: Records, previous: Readings, current: Readings['byId']): void {
  for (const [id, record] of records) {
    const [old, instance] = [previous.byId.get(id), current.get(id)];
    const { seenDownAtMs } = record.evidence;
    if (old === undefined || instance?.status !== 'Stopped' || seenDownAtMs === undefined) continue;
    if (isFinished(record) || record.state.is === 'idle' || old.lastUsedAtMs === instance.lastUsedAtMs)
      continue;
    const readAtMs = old.lastKnown?.atMs ?? previous.readAtMs(id);
    records.set(id, { mayHaveRunAfterMs: Math.max(seenDownAtMs, readAtMs), ...record });
  }
}

/** Takes a stop, start or restart. `readings` are those of the previous snapshot. */
export function applyEvent(
  records: Records,
  ref: InstanceRef,
  event: LifecycleEvent,
  readings: Readings,
  nowMs: number,
): void {
  const id = instanceId(ref);
  const last = readings.byId.get(id);
  let record = records.get(id);
  const isOver =
    record?.state.is === 'running' ||
    (record?.state.is === 'idle' && outcomeOf(record.state.reason) !== 'stopped');
  const isLate =
    record !== undefined && event.atMs < (record.evidence.start?.atMs ?? last?.lastUsedAtMs ?? 0);
  const interrupts =
    STOP_EVENTS.has(event.action) || (record === undefined && isRunningStatus(last?.status ?? ''));
  if (interrupts && (record === undefined || (isOver && !isLate))) {
    const location = event.location ?? last?.location ?? '';
    // Unlike a stop or a restart, a start does not show that the instance ran until then.
    const ranAtMs = event.action === 'instance-started' ? readings.readAtMs(id) : Infinity;
    const lastRunningAtMs = Math.min(ranAtMs, nowMs - GRACE_MS.lateEvent);
    record = openRecord({ lastUsedAtMs: null, ...last, ...ref, location }, lastRunningAtMs, nowMs);
  }
  if (record) records.set(id, { ...record, evidence: withEvent(record.evidence, event, nowMs) });
}

/** A member that is shutting down will stop all of its instances, so those that still run are part of its outage. */
export function applyShutdowns(
  records: Records,
  { members, observedAtMs }: ClusterSnapshot,
  byMember: () => ReadonlyMap<string, readonly Instance[]>,
  readings: Readings,
): void {
  for (const { server_name, disruption } of members) {
    if (disruption?.phase !== 'stopping') continue;
    for (const instance of byMember().get(server_name) ?? []) {
      const id = instanceId(instance);
      const record = records.get(id);
      if (!isRunningStatus(instance.status) || (record !== undefined && !isFinished(record))) continue;
      const lastRunningAtMs = Math.max(readings.readAtMs(id), disruption.outage?.shutDownAtMs ?? 0);
      records.set(id, openRecord(instance, lastRunningAtMs, observedAtMs));
    }
  }
}
