/** Tracks what has been read about one instance, and when to read it again. */

import type { CronParser } from '#core/domain/cron.ts';
import { nicsAmong } from '#core/domain/resources/own-devices.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { SCHEDULE_SLACK_MS } from '#core/domain/server-timings.ts';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { AddressReading, StateReading } from '#core/lxd/read/inspection.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { MAX_SIZE_AGE_MS, type SizeReading, type SizeState, applySize } from './size-state.ts';
import { allowedAgeMs, expiryMsOf, gapMsOf, isScheduleActive, isStarted } from './snapshot-policy.ts';

/** Leaves time for a DHCP lease or a quick snapshot. */
export const SETTLE_MS = 5 * SECOND_MS;
/** Keeps an operation that hangs from delaying a recovery forever. */
export const MAX_SNAPSHOT_MS = HOUR_MS;
const BOOT = { lastsMs: 2 * MINUTE_MS, everyMs: 20 * SECOND_MS } as const;
const ADDRESSES_EVERY_MS = 10 * MINUTE_MS;
/** Without a schedule, no alert depends on the snapshots, and events announce most changes. */
export const UNSCHEDULED = { everyMs: 6 * HOUR_MS, retryMs: 15 * MINUTE_MS } as const;
export const RETRY_MS = MINUTE_MS;
const MAX_BACKOFF_MS = 4 * HOUR_MS;

export type Part = 'addresses' | 'snapshots' | 'backups';
export type NewestSnapshot = { name: string; createdAtMs: number };

export type Target = Inspection &
  SizeState & {
    instance: MonitoredInstance;
    /** The longest time between two scheduled snapshots. Null if it is unknown. */
    gapMs: number | null;
    /** Set if `addresses` come from the host's leases and caches, which do not show what the guest uses. */
    isHostSide?: boolean;
    addressesDueMs: number;
    snapshotsDueMs: number;
    backupsDueMs: number;
    /** The backup of the latest event. An export downloads and deletes it before it is read. */
    announcedBackup?: NewestSnapshot;
    /** Set after a read that strained the server. No event or restart brings the next read forward. */
    backoffs: Partial<Record<Part, { delayMs: number; untilMs: number }>>;
    /** The newest snapshot when it was last read. */
    newest: NewestSnapshot | null;
    /** When Rollcall first saw the instance. */
    knownSinceMs: number;
    /** Runs before this time may have been skipped for a good reason, or their snapshots may have expired. */
    expectedSinceMs: number;
    /** Set while the server skips the schedule, or while Rollcall cannot tell. */
    pausedSinceMs: number | null;
    /** Set while `snapshots` is missing. */
    unreadSinceMs: number | null;
    /** `waiting` means that there is no recent, complete snapshot, but that none is overdue either. */
    progress: 'current' | 'waiting' | 'overdue';
  };

export const createTarget = (
  instance: MonitoredInstance,
  parser: CronParser | null,
  nowMs: number,
): Target => ({
  instance,
  gapMs: gapMsOf(instance, parser),
  addresses: undefined,
  snapshots: undefined,
  newestSnapshot: undefined,
  newestBackup: undefined,
  nics: undefined,
  size: undefined,
  addressesDueMs: nowMs + SETTLE_MS,
  sizeDueMs: nowMs + SETTLE_MS,
  snapshotsDueMs: nowMs + SETTLE_MS,
  // A job is usually deleted before that, and then needs no request.
  backupsDueMs: Math.min(
    nowMs + RETRY_MS,
    Math.max(nowMs + SETTLE_MS, (instance.createdAtMs ?? 0) + RETRY_MS),
  ),
  backoffs: {},
  newest: null,
  knownSinceMs: nowMs,
  expectedSinceMs:
    (instance.snapshotPolicy?.whenStopped ? instance.createdAtMs : instance.lastUsedAtMs) ?? nowMs,
  pausedSinceMs: isScheduleActive(instance) ? null : nowMs,
  unreadSinceMs: nowMs,
  progress: 'waiting',
});

export function applyInstance(
  target: Target,
  instance: MonitoredInstance,
  parser: CronParser | null,
  nowMs: number,
): void {
  const { instance: before, gapMs, pausedSinceMs } = target;
  target.instance = instance;
  target.gapMs = gapMsOf(instance, parser);
  if (!isStarted(before) || before.lastUsedAtMs !== instance.lastUsedAtMs) {
    target.addresses = undefined;
    target.addressesDueMs = nowMs + SETTLE_MS;
  }
  // A job is usually deleted soon after it has stopped, and then needs no request.
  if (isStarted(before)) target.sizeDueMs = nowMs + RETRY_MS;
  if (before.placement?.rootPool !== instance.placement?.rootPool && before.placement && instance.placement) {
    target.size = undefined;
    target.sizeDueMs = nowMs + SETTLE_MS;
  }
  const [was, is] = [before.snapshotPolicy, instance.snapshotPolicy];
  const isNewPolicy =
    gapMs !== target.gapMs ||
    was?.schedule !== is?.schedule ||
    was?.expiry !== is?.expiry ||
    was?.whenStopped !== is?.whenStopped;
  const isActive = isScheduleActive(instance);
  // A restart does not reset the count, or a nightly reboot would hide a failing daily schedule.
  const hasResumed =
    is !== undefined &&
    isActive &&
    pausedSinceMs !== null &&
    (pausedSinceMs === target.knownSinceMs || nowMs - pausedSinceMs > SCHEDULE_SLACK_MS);
  target.pausedSinceMs = isActive ? null : (pausedSinceMs ?? nowMs);
  if (!isNewPolicy && !hasResumed) return;
  target.expectedSinceMs = nowMs;
  target.snapshotsDueMs = nowMs + SETTLE_MS;
  target.progress = 'waiting';
}

export const isBooting = ({ instance }: Target, nowMs: number): boolean =>
  Math.abs(nowMs - (instance.lastUsedAtMs ?? 0)) < BOOT.lastsMs;

/** Doubles the pause after each read that strained the server, until one does not. */
export function applyStrain({ backoffs }: Target, part: Part, isStrained: boolean, nowMs: number): void {
  const delayMs = Math.min(MAX_BACKOFF_MS, 2 * (backoffs[part]?.delayMs ?? RETRY_MS));
  if (isStrained) backoffs[part] = { delayMs, untilMs: nowMs + delayMs };
  else delete backoffs[part];
}

/**
 * Returns the earlier reading of the snapshot with this name, if it must still be the same snapshot. The server
 * reuses the name of a deleted one, so that is in doubt once it can have expired or a later run was due.
 */
export function knownSnapshot(target: Target, name: string, nowMs: number): NewestSnapshot | null {
  const { newest, gapMs, instance } = target;
  if (newest?.name !== name || instance.snapshotPolicy === undefined) return null;
  const runsWithinMs = isScheduleActive(instance) ? (gapMs ?? 0) : Infinity;
  const validMs = Math.min(runsWithinMs, expiryMsOf(instance.snapshotPolicy));
  return nowMs - newest.createdAtMs < validMs ? newest : null;
}

/** `reading` is null if the request failed. */
export function applyAddresses(target: Target, reading: AddressReading | null, nowMs: number): void {
  target.addresses = reading === null ? undefined : { values: reading.values, observedAtMs: nowMs };
  target.isHostSide = target.instance.type === 'virtual-machine' && reading?.hasProcesses === false;
  const usualMs = reading === null ? RETRY_MS : ADDRESSES_EVERY_MS;
  target.addressesDueMs = nowMs + (isBooting(target, nowMs) ? BOOT.everyMs : usualMs);
}

/** `member` is empty for a shared pool. */
export function poolFiguresOf(
  { pools, members }: ClusterSnapshot,
  pool: string,
  member: string,
): Pick<SizeReading, 'driver' | 'poolUsedBytes'> {
  const total = pools.find(({ name }) => name === pool);
  const host = members.find(({ server_name }) => server_name === member);
  const own = host && poolSpacesOf(host.vitals).find(({ name }) => name === pool);
  return { driver: total?.driver ?? null, poolUsedBytes: (own ?? total)?.usedBytes ?? 0 };
}

/** `reading` is null if the request failed. */
export function applyDevices(
  target: Target,
  reading: StateReading | null,
  pool: Omit<SizeReading, 'bytes'>,
  nowMs: number,
): void {
  const { instance } = target;
  const isStopped = !isStarted(instance);
  target.sizeDueMs = nowMs + (reading === null ? HOUR_MS : MAX_SIZE_AGE_MS);
  if (reading === null || instance.placement === undefined) return applySize(target, null, nowMs);
  target.nics = nicsAmong(reading.interfaces, instance);
  // Ceph measures the files of a running container, and otherwise all blocks of its snapshots too.
  const isOtherMeasure = pool.driver === 'ceph' && instance.type === 'container' && isStopped;
  if (isOtherMeasure && typeof target.size?.bytes === 'number' && target.size.measure === undefined) return;
  // The placement lists every device but the root disk.
  const others = new Set(instance.placement.devices?.map(({ name }) => name));
  const [, bytes = null] = [...reading.diskBytes].find(([device]) => !others.has(device)) ?? [];
  applySize(target, { ...pool, bytes, ...(isOtherMeasure && { includesSnapshots: true }) }, nowMs);
}

/** `isBusy` means that the member is taking a snapshot, which it lists even if it discards it later. */
type SnapshotReading = { newestMs: number | null; isBusy: boolean };

/** `reading` is null if the request failed. */
export function applySnapshots(target: Target, reading: SnapshotReading | null, nowMs: number): void {
  const {
    snapshots: before,
    instance: { snapshotPolicy: policy },
  } = target;
  if (reading === null || policy === undefined) {
    target.snapshots = undefined;
    target.unreadSinceMs ??= nowMs;
    const unscheduledMs = reading === null ? UNSCHEDULED.retryMs : UNSCHEDULED.everyMs;
    target.snapshotsDueMs = nowMs + (policy === undefined ? unscheduledMs : RETRY_MS);
    return;
  }
  const [allowedMs, expiryMs] = [allowedAgeMs(target.gapMs ?? Infinity), expiryMsOf(policy)];
  // Snapshots from before this time have expired, so their absence proves nothing.
  const horizonMs = nowMs - expiryMs;
  if ((before?.observedAtMs ?? 0) < horizonMs)
    target.expectedSinceMs = Math.max(target.expectedSinceMs, horizonMs);
  const previousMs = before?.lastAtMs ?? 0;
  const lastAtMs = Math.max(reading.newestMs ?? 0, previousMs <= horizonMs ? previousMs : 0) || null;
  // Without any snapshot, the schedule may have been set just before Rollcall started.
  const deadlineMs = Math.max(lastAtMs ?? target.knownSinceMs, target.expectedSinceMs) + allowedMs;
  const ageMs = nowMs - (lastAtMs ?? 0);
  const mayBeDiscarded = reading.isBusy && ageMs < MAX_SNAPSHOT_MS;
  const isOverdue = nowMs > deadlineMs && target.pausedSinceMs === null;

  target.snapshots = { lastAtMs, observedAtMs: nowMs };
  target.unreadSinceMs = null;
  if (isOverdue) target.progress = 'overdue';
  else target.progress = ageMs <= allowedMs && !mayBeDiscarded ? 'current' : 'waiting';
  // Events usually announce a snapshot sooner.
  const routineMs = target.progress === 'current' ? HOUR_MS : allowedMs / 10;
  const untilDeadlineMs = deadlineMs >= nowMs ? deadlineMs - nowMs : Infinity;
  const pauseMs = mayBeDiscarded ? 0 : Math.min(HOUR_MS, routineMs, expiryMs / 2, untilDeadlineMs);
  target.snapshotsDueMs = nowMs + (isScheduleActive(target.instance) ? Math.max(RETRY_MS, pauseMs) : HOUR_MS);
}
