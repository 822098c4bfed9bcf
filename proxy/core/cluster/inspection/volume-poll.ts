/** Lists the custom volumes of each pool, and reads their sizes when the size poll allows it. */

import { isStandalone } from '#core/domain/members/standalone.ts';
import { volumeRefOf } from '#core/domain/resources/sizes.ts';
import { INSPECTION_DEADLINE_MS } from '#core/domain/server-timings.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { type Volume, volumeFactName } from '#core/history/stored/volume.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { type VolumeEntry, fetchVolumeSize, fetchVolumes } from '#core/lxd/read/volumes.ts';
import type { Clock } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { PollFailures } from '../polling/poll-failures.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { placeKey, placeOf } from './pool-changes.ts';
import type { SizeSource } from './size-poll.ts';
import { type SizeState, applySize, noteDeletion, rereadAt } from './size-state.ts';
import { SETTLE_MS, poolFiguresOf } from './target.ts';

const EVERY_MS = 10 * MINUTE_MS;
/** Jobs can create and delete volumes all the time. */
const MIN_PAUSE_MS = 20_000;
const VOLUME_SOURCE = /^\/1\.0\/storage-pools\/([^/]+)\/volumes\/custom\//;

type VolumeTarget = SizeState & { volume: Volume; snapshots: string[] };
type Listing = { dueMs: number; readAtMs: number; isDenied: boolean; targets: VolumeTarget[] };

export type VolumePollDeps = {
  client: Pick<LxdClient, 'get'>;
  details: Pick<MemberDetails, 'instances' | 'volumes'>;
  failures: PollFailures;
  snapshot(): ClusterSnapshot;
  /** Returns undefined while the pool must not be read. */
  originOf(pool: string, member: string): string | undefined;
  clock: Clock;
  signal: AbortSignal;
};

export type VolumePoll = SizeSource<VolumeTarget> & {
  /** `changed` has the keys of the pools whose sizes are outdated. */
  onPublish(events: readonly LifecycleEvent[], changed: ReadonlySet<string>): void;
};

/** If a scriptlet allows no volumes, the server filters the list without an error. */
const isFiltered = ({ trust: { grant } }: ClusterSnapshot): boolean =>
  grant?.scriptlet === true && grant.viewsVolumes !== true;

export function createVolumePoll(deps: VolumePollDeps): VolumePoll {
  const { client, details, snapshot, signal } = deps;
  const now = deps.clock.nowMs;
  const options = { deadlineMs: INSPECTION_DEADLINE_MS, signal };
  const listings = new Map<string, Listing>();
  let isListing = false;
  let wasFiltered = false;

  const publish = (): void =>
    details.volumes.update(
      [...listings].flatMap(([pool, { isDenied, targets }]) => [
        ...(isDenied ? [{ volume: { pool, isDenied } }] : []),
        ...targets,
      ]),
    );

  /** A server can omit the member, which is then that of an instance that uses the volume. */
  const volumeOf = (pool: string, { project, name, member }: VolumeEntry): Volume => {
    const id = volumeRefOf({ pool, project, name }).name;
    const host =
      (isStandalone(snapshot()) ? snapshot().members[0]?.server_name : member) ??
      details.instances.list()?.find(({ volumes }) => volumes?.includes(id))?.location;
    return { ...placeOf(snapshot(), pool, host ?? ''), project, name };
  };

  const applyList = (pool: string, listing: Listing, entries: readonly VolumeEntry[]): void => {
    const known = new Map(listing.targets.map((each) => [volumeFactName(each.volume), each]));
    const listed = entries.map((entry) => ({ volume: volumeOf(pool, entry), snapshot: entry.snapshot }));
    const byName = Map.groupBy(listed, ({ volume }) => volumeFactName(volume));
    const hasDeletion = [...known.keys()].some((name) => !byName.has(name));
    listing.targets = [...byName].flatMap(([name, own]) => {
      const snapshots = own.flatMap((each) => each.snapshot ?? []).toSorted();
      const target = known.get(name) ?? (own[0] && { volume: own[0].volume, snapshots, sizeDueMs: now() });
      if (target === undefined) return [];
      if (hasDeletion) noteDeletion(target, now());
      if (target.snapshots.join() !== snapshots.join()) rereadAt(target, now());
      target.snapshots = snapshots;
      return target;
    });
  };

  const list = async (pool: string, listing: Listing, origin: string): Promise<void> => {
    Object.assign(listing, { readAtMs: now(), dueMs: now() + EVERY_MS });
    const response = wasFiltered
      ? null
      : await deps.failures.watch('volumes', '', fetchVolumes(client, origin, pool, options));
    if (signal.aborted) return;
    listing.isDenied = response === null || (!response.ok && response.error.kind === 'forbidden');
    if (response?.ok) applyList(pool, listing, response.value.value);
    else if (listing.isDenied) listing.targets = [];
    else listing.dueMs = now() + MINUTE_MS;
  };

  const listDue = async (): Promise<void> => {
    isListing = true;
    let hasListed = false;
    for (const [pool, listing] of listings) {
      const isDue = now() >= listing.dueMs && Math.abs(now() - listing.readAtMs) >= MIN_PAUSE_MS;
      const origin = isDue && !signal.aborted ? deps.originOf(pool, '') : undefined;
      if (origin !== undefined) await list(pool, listing, origin);
      hasListed ||= origin !== undefined;
    }
    if (hasListed) publish();
    isListing = false;
  };

  const readSize = async (target: VolumeTarget, origin: string) => {
    const { volume, snapshots } = target;
    const member = volume.member === '' || isStandalone(snapshot()) ? null : volume.member;
    const response = await fetchVolumeSize(client, origin, { ...volume, target: member }, options);
    if (signal.aborted) return response;
    const figures = poolFiguresOf(snapshot(), volume.pool, volume.member);
    // Ceph measures a mounted volume differently, and only a running container mounts one.
    const isMounted = details.instances
      .list()
      ?.some((each) => each.status !== 'Stopped' && each.volumes?.includes(volumeRefOf(volume).name));
    const measure = figures.driver === 'ceph' && { includesSnapshots: !isMounted };
    applySize(
      target,
      response.ok ? { bytes: response.value.value, snapshots, ...figures, ...measure } : null,
      now(),
    );
    target.sizeDueMs = now() + EVERY_MS;
    publish();
    return response;
  };

  return {
    targets: () => [...listings.values()].flatMap(({ targets }) => targets),
    readerOf(target) {
      const origin = deps.originOf(target.volume.pool, target.volume.member);
      return origin === undefined ? undefined : () => readSize(target, origin);
    },
    onPublish(events, changed) {
      const pools = new Set(snapshot().pools.flatMap(({ name, remote }) => (remote === null ? [] : name)));
      for (const name of listings.keys()) if (pools.size > 0 && !pools.has(name)) listings.delete(name);
      const edited = events.flatMap(({ source }) => VOLUME_SOURCE.exec(source)?.[1] ?? []);
      const hasNewAccess = wasFiltered !== isFiltered(snapshot());
      wasFiltered = isFiltered(snapshot());
      for (const pool of pools) {
        const listing = listings.getOrInsertComputed(pool, () => ({
          dueMs: now() + SETTLE_MS,
          readAtMs: 0,
          isDenied: false,
          targets: [],
        }));
        const hasChanged = [...changed].some((key) => key.startsWith(`${pool}/`));
        if (hasNewAccess && listing.readAtMs > 0) listing.dueMs = now();
        if (hasChanged || edited.includes(encodeURIComponent(pool))) listing.dueMs = now();
        if (hasChanged)
          for (const each of listing.targets) if (changed.has(placeKey(each.volume))) rereadAt(each, now());
      }
      if (!isListing) void listDue();
    },
  };
}
