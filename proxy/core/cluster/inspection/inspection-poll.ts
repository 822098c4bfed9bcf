/** Reads the state, snapshots and backups of one instance at a time, at a rate that does not grow with their number. */

import type { MonitoringConfig } from '#core/config/config.ts';
import { isFinal } from '#core/domain/activity/operation.ts';
import type { CronParser } from '#core/domain/cron.ts';
import { areInstancesLive } from '#core/domain/freshness.ts';
import { parseQualifiedName, qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { cronParserOf } from '#core/domain/schedule.ts';
import { INSPECTION_DEADLINE_MS } from '#core/domain/server-timings.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import {
  type StateReading,
  fetchBackups,
  fetchInstanceState,
  fetchSnapshotNames,
  fetchSnapshotTime,
} from '#core/lxd/read/inspection.ts';
import { mayBeCutShort } from '#core/lxd/read/omissions.ts';
import type { Clock } from '#core/util/clock.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot, Failure } from '#core/wire/snapshot.ts';
import type { PollFailures } from '../polling/poll-failures.ts';
import { hasSizeInMetrics } from '../state/instance-sizes.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { applyBackups, followBackups } from './backups.ts';
import { createPoolChanges, placeKey, placeOf } from './pool-changes.ts';
import { type SizeSource, createSizePoll } from './size-poll.ts';
import { noteDeletion, rereadAt } from './size-state.ts';
import { isStarted } from './snapshot-policy.ts';
import {
  MAX_SNAPSHOT_MS,
  type NewestSnapshot,
  type Part,
  RETRY_MS,
  SETTLE_MS,
  type Target,
  applyAddresses,
  applyDevices,
  applyInstance,
  applySnapshots,
  applyStrain,
  createTarget,
  isBooting,
  knownSnapshot,
  poolFiguresOf,
} from './target.ts';
import { createVolumePoll } from './volume-poll.ts';

/** A response that takes this long has probably waited for a measurement. */
const SLOW_MS = 5000;
/** The fraction of one core per member, which is a tenth of Rollcall's budget. */
const COST_SHARE = 0.001;
/** The limits of the average time between two requests. */
const SPACING = { minMs: 500, maxMs: 30_000 } as const;
/** The requests that an idle poll saves up, so that a small cluster is read at once. */
const BURST_SIZE = 100;
/** While other reads are due, the optional ones get one turn in this many. */
const OPTIONAL_TURNS = 10;
const SNAPSHOT_OPERATIONS: ReadonlySet<string> = new Set([
  'Snapshotting instance',
  'Creating scheduled instance snapshots',
]);
const SNAPSHOT_SOURCE = /^\/1\.0\/instances\/([^/]+)\/snapshots\//;

export type InspectionPollDeps = {
  client: Pick<LxdClient, 'get'>;
  endpoints: Pick<Endpoints, 'originFor'>;
  details: Pick<MemberDetails, 'instances' | 'inspections' | 'usage' | 'volumes'>;
  candidates(): readonly string[];
  monitoring?: (() => MonitoringConfig | undefined) | undefined;
  clock: Clock;
  failures: PollFailures;
  signal: AbortSignal;
};

export type InspectionPoll = {
  targets: ReadonlyMap<string, Target>;
  /** Changes whenever a target may have changed. */
  version(): number;
  /** Updates the targets and starts the reads that are due. Call it before the sensors are read. */
  onPublish(snapshot: ClusterSnapshot, events: readonly LifecycleEvent[]): void;
};

type Read = { target: Target; part: Part };

const poolOf = ({ placement }: MonitoredInstance): string => placement?.rootPool ?? '';

/** No check depends on such a read, so it yields to the others, and its failure is no problem. */
const isOptional = ({ target, part }: Read): boolean =>
  part === 'backups' || (part === 'snapshots' && target.instance.snapshotPolicy === undefined);

const hasTimedOut = (result: Result<unknown, Failure>): boolean =>
  !result.ok && result.error.kind === 'timeout';

export function createInspectionPoll(deps: InspectionPollDeps): InspectionPoll {
  const { client, endpoints, details, clock, signal } = deps;
  const now = clock.nowMs;
  const options = { deadlineMs: INSPECTION_DEADLINE_MS, signal };
  const targets = new Map<string, Target>();
  /** The server is still measuring after a timeout, so the pool's other instances wait until this time. */
  const poolsBusyUntilMs = new Map<string, number>();
  let latest: ClusterSnapshot;
  /** Null while the instance list is not live. */
  let listed: readonly MonitoredInstance[] | null = null;
  let hasList = false;
  let parser: CronParser | null = null;
  let version = 0;
  let isRunning = false;
  let reads = 0;
  let credit = BURST_SIZE;
  let creditedAtMs = now();
  /** The moving average of the response time. */
  let costMs = 0;

  const onChange = (): void => {
    version += 1;
    details.inspections.update(targets);
  };

  const placeKeyOf = ({ instance }: Target): string =>
    placeKey(placeOf(latest, poolOf(instance), instance.location));

  const applyList = (list: readonly MonitoredInstance[]): void => {
    const nowMs = now();
    for (const instance of list) {
      const id = instanceId(instance);
      const target = targets.get(id);
      // The creation time alone would credit it with an earlier run of its project's replicator.
      if (hasList && target === undefined && (instance.createdAtMs ?? nowMs) < nowMs - RETRY_MS)
        details.instances.noteCopies(instance, { arrivedAtMs: nowMs });
      if (target?.instance.createdAtMs === instance.createdAtMs)
        applyInstance(target, instance, parser, nowMs);
      else targets.set(id, createTarget(instance, parser, nowMs));
    }
    hasList = true;
    if (targets.size === list.length) return;
    const present = new Set(list);
    const deleted = [...targets].filter(([, { instance }]) => !present.has(instance));
    for (const [id] of deleted) targets.delete(id);
    const places = new Set(deleted.map(([, target]) => placeKeyOf(target)));
    for (const target of targets.values())
      if (target.sharing && places.has(placeKeyOf(target))) noteDeletion(target, nowMs);
  };

  const isRead = ({ instance }: Target, part: Part): boolean =>
    part === 'addresses'
      ? isStarted(instance)
      : instance.status !== UNKNOWN && deps.monitoring?.()?.ignore?.includes('snapshot-overdue') !== true;

  /** Returns the read that has been due the longest. */
  const findDue = (accepts: (read: Read) => boolean): Read | undefined => {
    let next: Read | undefined;
    const nowMs = now();
    let earliestMs = nowMs;
    const consider = (target: Target, part: Part, wantedMs: number): void => {
      // This runs for every instance, so the checks that most of them fail come first.
      if (wantedMs >= earliestMs || !accepts({ target, part }) || !isRead(target, part)) return;
      const dueMs = Math.max(wantedMs, target.backoffs[part]?.untilMs ?? 0);
      const isPoolBusy = nowMs < (poolsBusyUntilMs.get(poolOf(target.instance)) ?? 0);
      if (dueMs < earliestMs && !isPoolBusy) [next, earliestMs] = [{ target, part }, dueMs];
    };
    for (const target of targets.values()) {
      consider(target, 'snapshots', target.snapshotsDueMs);
      consider(target, 'addresses', target.addressesDueMs);
      consider(target, 'backups', target.backupsDueMs);
    }
    return next;
  };

  /** Urgent reads get every second turn, so that they neither wait for a whole round nor starve the others. */
  const nextRead = (): Read | undefined => {
    const [nowMs, watch] = [now(), deps.monitoring?.()?.watch];
    const isUrgent = ({ target, part }: Read): boolean =>
      part === 'addresses'
        ? isBooting(target, nowMs)
        : !isOptional({ target, part }) && target.progress !== 'current' && isWatched(target.instance, watch);
    const isOptionalTurn = reads % OPTIONAL_TURNS === OPTIONAL_TURNS - 1;
    return (
      (reads % 2 === 0 ? findDue(isUrgent) : undefined) ??
      findDue((read) => read.part !== 'backups' && isOptional(read) === isOptionalTurn) ??
      findDue(({ part }) => part !== 'backups') ??
      findDue(() => true)
    );
  };

  const originOf = ({ location }: Pick<MonitoredInstance, 'location'>): string | undefined => {
    const member = latest.members.find(({ server_name }) => server_name === location);
    return (member?.probe.state === 'answering' ? endpoints.originFor(member) : null) ?? deps.candidates()[0];
  };

  /** The operation of a scheduled run does not name its instances. */
  const isSnapshotting = ({ location }: MonitoredInstance): boolean =>
    latest.operations.some(
      (each) =>
        each.location === location &&
        SNAPSHOT_OPERATIONS.has(each.description) &&
        now() - (each.createdAtMs ?? 0) < MAX_SNAPSHOT_MS &&
        !isFinal(each),
    );

  /** On btrfs, a size depends on the snapshots, so they are listed with it. */
  const applyState = async (target: Target, origin: string, reading: StateReading | null): Promise<void> => {
    const { instance } = target;
    const pool = poolFiguresOf(latest, poolOf(instance), instance.location);
    const needsSnapshots = pool.driver === 'btrfs' && reading !== null && reading.diskBytes.size > 0;
    const listing = needsSnapshots ? await fetchSnapshotNames(client, origin, instance, options) : null;
    applyDevices(target, reading, { ...pool, snapshots: listing?.ok ? listing.value.value : null }, now());
  };

  const readAddresses = async (target: Target, origin: string): Promise<Result<unknown, Failure>> => {
    const { instance } = target;
    const response = await fetchInstanceState(client, origin, instance, options);
    // Every read repeats the measurement, so a slow one counts even if it succeeds.
    applyStrain(
      target,
      'addresses',
      response.ok ? response.value.ms >= SLOW_MS : hasTimedOut(response),
      now(),
    );
    if (target.instance.lastUsedAtMs !== instance.lastUsedAtMs) return response;
    const reading = response.ok ? response.value.value : null;
    applyAddresses(target, reading, now());
    await applyState(target, origin, reading);
    return response;
  };

  const findNewest = async (
    target: Target,
    origin: string,
  ): Promise<Result<NewestSnapshot | null, Failure>> => {
    const listing = await fetchSnapshotNames(client, origin, target.instance, options);
    if (!listing.ok) return listing;
    const [name, { leftOut }] = [listing.value.value.at(-1), listing.value];
    if (leftOut) return err(leftOut);
    // Without its newest snapshot, the instance would be reported as overdue.
    if (latest.trust.grant?.kind === 'identity' && mayBeCutShort(listing.value))
      return err({ kind: 'lxd-error', message: 'the server was too slow to list all snapshots' });
    if (name === undefined) return ok(null);
    const known = knownSnapshot(target, name, now());
    if (known !== null) return ok(known);
    const response = await fetchSnapshotTime(client, origin, target.instance, name, options);
    return response.ok ? ok({ name, createdAtMs: response.value.value }) : response;
  };

  const readSnapshots = async (target: Target, origin: string): Promise<Result<unknown, Failure>> => {
    // An event or a new schedule during the read lowers this again, and the result may then be outdated.
    target.snapshotsDueMs = Infinity;
    const result = await findNewest(target, origin);
    const { snapshotsDueMs: wantedMs, instance } = target;
    target.newest = result.ok && wantedMs === Infinity ? result.value : null;
    target.newestSnapshot = result.ok ? { value: result.value, observedAtMs: now() } : undefined;
    applyStrain(target, 'snapshots', hasTimedOut(result), now());
    applySnapshots(
      target,
      result.ok ? { newestMs: result.value?.createdAtMs ?? null, isBusy: isSnapshotting(instance) } : null,
      now(),
    );
    target.snapshotsDueMs = Math.min(target.snapshotsDueMs, wantedMs);
    target.snapshotsTimedOut = hasTimedOut(result) || undefined;
    return result;
  };

  const readBackups = async (target: Target, origin: string): Promise<Result<unknown, Failure>> => {
    // An event during the read lowers this again.
    target.backupsDueMs = Infinity;
    const response = await fetchBackups(client, origin, target.instance, options);
    const isComplete = response.ok && !response.value.leftOut;
    applyBackups(target, isComplete ? response.value.value : null, latest, now());
    return response;
  };

  const readers = { addresses: readAddresses, snapshots: readSnapshots, backups: readBackups };

  const readDue = async (): Promise<void> => {
    isRunning = true;
    const affordableMs = costMs / (COST_SHARE * Math.max(1, latest.members.length));
    const spacingMs = Math.min(SPACING.maxMs, Math.max(SPACING.minMs, affordableMs));
    credit = Math.min(BURST_SIZE, credit + Math.max(0, now() - creditedAtMs) / spacingMs);
    creditedAtMs = now();
    for (; credit >= 1; credit -= 1) {
      const read = listed && nextRead();
      const origin = read && originOf(read.target.instance);
      if (!read || !origin) break;
      const startedAtMs = now();
      const result = await readers[read.part](read.target, origin);
      // The server measures nothing for this, so a busy poll gives it no turn of its own.
      if (read.part === 'snapshots' && result.ok && read.target.backupsDueMs <= now())
        await readBackups(read.target, origin);
      if (signal.aborted) return;
      if (read.part !== 'backups' && !isOptional(read))
        deps.failures.record(read.part, qualifiedName(read.target.instance), result);
      if (hasTimedOut(result)) poolsBusyUntilMs.set(poolOf(read.target.instance), now() + RETRY_MS);
      costMs += (now() - startedAtMs - costMs) / 4;
      reads += 1;
      onChange();
    }
    isRunning = false;
  };

  const originFor = (pool: string, location: string): string | undefined => {
    const host = latest.members.find(({ server_name }) => server_name === location);
    // Another member would forward the request and wait, which pauses the reads of all sizes.
    const isAway = host?.status === 'Offline' || host?.disruption?.outage?.backAtMs === null;
    const isBusy = now() < (poolsBusyUntilMs.get(pool) ?? 0);
    return listed === null || isAway || isBusy ? undefined : originOf({ location });
  };
  const rootDisks: SizeSource<Target> = {
    targets: () => targets.values(),
    urgencyOf: ({ instance }) => details.usage.fileGrowthOf(instance),
    readerOf(target) {
      const { instance, rereadAtMs = Infinity, backoffs } = target;
      // The size of a running instance is read with its addresses, unless it is outdated.
      const isOutdated = rereadAtMs <= now() && isStarted(instance) && backoffs.addresses === undefined;
      const isWanted = isOutdated
        ? !hasSizeInMetrics(instance.type, poolFiguresOf(latest, poolOf(instance), '').driver)
        : instance.status === 'Stopped';
      const origin = isWanted ? originFor(poolOf(instance), instance.location) : undefined;
      if (origin === undefined) return undefined;
      return async () => {
        const response = await fetchInstanceState(client, origin, instance, options);
        if (signal.aborted) return response;
        await applyState(target, origin, response.ok ? response.value.value : null);
        onChange();
        if (isOutdated) details.usage.updateSize(instance);
        return response;
      };
    },
  };
  const volumes = createVolumePoll({ ...deps, snapshot: () => latest, originOf: originFor });
  const findChangedPools = createPoolChanges();
  const readSizes = createSizePoll({
    ...deps,
    sources: [rootDisks, volumes],
    countMembers: () => latest.members.length,
  });

  onChange();
  return {
    targets,
    version: () => version,
    onPublish(snapshot, events) {
      latest = snapshot;
      const list = areInstancesLive(snapshot.rings.instances, now()) ? details.instances.list() : null;
      const currentParser = cronParserOf(snapshot.cluster);
      if (list !== listed || currentParser !== parser) {
        [listed, parser] = [list, currentParser];
        if (list === null) for (const target of targets.values()) target.pausedSinceMs ??= now();
        else applyList(list);
        onChange();
      }
      for (const part of ['addresses', 'snapshots'] as const)
        deps.failures.retain(part, (name) => {
          const target = targets.get(instanceId(parseQualifiedName(name)));
          return target !== undefined && isRead(target, part) && !isOptional({ target, part });
        });
      // An event is only a reason to look, because the server also sends it for a snapshot that then fails.
      for (const { source, subject, project } of events) {
        const name = SNAPSHOT_SOURCE.exec(source)?.[1];
        const target = name && targets.get(instanceId({ project: project ?? 'default', name }));
        if (!target) continue;
        target.snapshotsDueMs = Math.min(target.snapshotsDueMs, now() + SETTLE_MS);
        if (target.newest?.name === subject) target.newest = null;
        if (target.sharing) rereadAt(target, now() + SETTLE_MS);
      }
      followBackups(targets, details.instances, snapshot, events);
      const changed = findChangedPools(snapshot, now());
      if (changed.size > 0)
        for (const target of targets.values())
          if (isStarted(target.instance) && changed.has(placeKeyOf(target))) rereadAt(target, now());
      volumes.onPublish(events, changed);
      if (!isRunning) void readDue();
      readSizes();
    },
  };
}
