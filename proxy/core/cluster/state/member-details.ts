/**
 * Stores the per-member data that member pages request separately from the snapshot. It is keyed by member
 * URL, which does not change on a rename.
 */

import { isDeepStrictEqual } from 'node:util';
import { NO_INSTANCES, compareInstances } from '#core/domain/instances/instance.ts';
import { asUnknown, unreachableSinceMs } from '#core/domain/instances/unknown-instances.ts';
import { isSameList } from '#core/domain/members/predecessors.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { poolSpacesOf, poolTotals } from '#core/domain/resources/pools.ts';
import type { SavedMember } from '#core/history/resume/saved-members.ts';
import type { ListedMember } from '#core/lxd/endpoints.ts';
import type { PoolUsage } from '#core/lxd/read/pools.ts';
import { err } from '#core/util/result.ts';
import type {
  HardwareResponse,
  InstancesResponse,
  MemberDetail,
  MemberPool,
  MemberState,
  ServerFacts,
  StoragePool,
} from '#core/wire/detail.ts';
import type { Hardware } from '#core/wire/hardware.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { InstanceCounts, MemberMetrics } from '#core/wire/member-metrics.ts';
import type { PlacementSettings } from '#core/wire/placement.ts';
import type { Series } from '#core/wire/series.ts';
import type { ClusterSnapshot, Member, PartState } from '#core/wire/snapshot.ts';
import { type Inspections, type SharedInspections, createInspections } from '../inspection/inspections.ts';
import type { DateHeader } from '../sensors/clock-sensor.ts';
import { withCommittedMemory, withInstanceFigures, withRootPools } from './instance-figures.ts';
import {
  type InstanceUsageState,
  type MemberCounters,
  type SharedUsage,
  createInstanceUsage,
} from './instance-usage.ts';
import { createMemberIndexer } from './instances-by-member.ts';
import { type Instances, createInstances } from './instances.ts';
import { type LatencyTracker, createLatencyTracker } from './latency-tracker.ts';
import {
  type MemberRecord,
  NEW_RECORD,
  hardwareOf,
  isUnread,
  poolsOf,
  poolsPart,
  threadsOf,
  usages,
  usedShares,
  vitalsOf,
} from './member-record.ts';
import {
  type CachedPart,
  type PartResult,
  STATE_EXTENSION,
  orSaved,
  updatePart,
  missingExtension,
} from './part.ts';
import { nextReserves } from './pool-reserves.ts';
import { type RepeatedOperations, createRepeatedOperations } from './repeated-operations.ts';
import { type ReplicatorList, type Replicators, createReplicators, findReplica } from './replicators.ts';
import { type RecentRange, type Samples, createSamples } from './samples.ts';
import { NO_UNREAD_POOLS, type UnreadPool, type UnreadPools, nextUnreadPools } from './unread-pools.ts';
import { type Volumes, createVolumes } from './volumes.ts';

export type SharedDetail =
  | SharedUsage
  | SharedInspections
  | { kind: 'replicators'; value: ReplicatorList }
  | { kind: 'pools'; value: StoragePool[] | null }
  | { kind: 'placement'; value: PlacementSettings | null }
  | { kind: 'instances'; value: readonly Instance[] | null }
  | { kind: 'member'; url: string; value: MemberRecord };

export type MemberDetails = {
  instances: Instances;
  inspections: Inspections;
  usage: InstanceUsageState;
  volumes: Volumes;
  replicators: Replicators;
  repeatedOperations: RepeatedOperations;
  /** Returns the same object until a setting changes. Null until the settings have been read. */
  placementSettings(): PlacementSettings | null;
  updatePlacementSettings(response: PartResult<PlacementSettings>, nowMs: number): void;
  /** Null means that the pool list is unknown. */
  setPools(pools: StoragePool[] | null): void;
  /** Returns the names of the pools reported by any member. */
  poolNames(): string[];
  setUnavailablePools(url: string, names: readonly string[]): void;
  serverOf(url: string): MemberRecord['server'];
  updateServer(url: string, facts: ServerFacts, nowMs: number): void;
  /** The `Date` header of the member's last probe response. */
  clockOf(url: string): DateHeader | undefined;
  updateClock(url: string, sample: DateHeader): void;
  updateState(url: string, response: PartResult<MemberState>, nowMs: number): void;
  updateHardware(url: string, response: PartResult<Hardware>, nowMs: number): void;
  /** Omit `failures` if the requests say nothing about single pools. */
  updatePools(
    url: string,
    response: PartResult<Map<string, PoolUsage>>,
    nowMs: number,
    failures?: ReadonlyMap<string, Omit<UnreadPool, 'last'>>,
  ): void;
  unreadPools(url: string): UnreadPools;
  /** Loads the members from history, by URL. Only those that turn out to be down are shown. */
  restore(saved: Map<string, SavedMember>): void;
  /** Adds member metrics, slow-response flags and pool totals to the snapshot. */
  mergeInto(snapshot: ClusterSnapshot): ClusterSnapshot;
  /** Records metric samples from a published snapshot and drops the data of removed members. */
  record(snapshot: ClusterSnapshot): void;
  /**
   * Returns all member data for other proxies. An unchanged entry has the same `value` object on every call.
   */
  share(): Iterable<SharedDetail>;
  applyShared(detail: SharedDetail): void;
  /** Handles a clock jump: shifts the samples and discards other data, whose timestamps are now wrong. */
  onClockJump(byMs: number): void;
  /** Undefined if the member does not exist. */
  detail(member: string): MemberDetail | undefined;
  hardware(member: string): HardwareResponse | undefined;
  instancesOn(member: string): InstancesResponse | undefined;
  allInstances(): InstancesResponse;
  /** The instances to show, unsorted. If the list has been unreadable since a restart, they come from history. */
  shownInstances(): CachedPart<readonly Instance[]>;
  series(member: string, range: RecentRange, nowMs: number): Series | undefined;
};

export function createMemberDetails(): MemberDetails {
  const records = new Map<string, MemberRecord>();
  const samples = new Map<string, Samples>();
  const latencyTrackers = new Map<string, LatencyTracker>();
  const probedAtMs = new Map<string, number>();
  const clocks = new Map<string, DateHeader>();
  const instances = createInstances();
  const replicators = createReplicators();
  const inspections = createInspections((instance) => findReplica(replicators.list, instance));
  const usage = createInstanceUsage(
    instances.list,
    () => pools,
    inspections.get,
    (name) => forMember(name, ({ url }) => threadsOf(recordOf(url))) ?? null,
  );
  let pools: StoragePool[] | null = null;
  let placement: PlacementSettings | null = null;
  /** The member list as of the last change to a name, a URL or the membership. */
  let listed: readonly ListedMember[] = [];
  let members = new Map<string, ListedMember>();
  let instancesPart = NEW_RECORD.state.part;
  let savedMembers = new Map<string, SavedMember>();
  /** The instances from history, all Unknown. They are never compared with a reading. */
  let savedList: CachedPart<readonly Instance[]> | null = null;
  const indexOfSaved = createMemberIndexer();

  const views = new Map<string, MemberView>();
  const sampled = new Map<string, Pick<MemberView, 'vitals' | 'pools'>>();

  const recordOf = (url: string): MemberRecord => records.get(url) ?? NEW_RECORD;
  const amend = (url: string, step: (was: MemberRecord) => Partial<MemberRecord>): void => {
    const was = recordOf(url);
    records.set(url, { ...was, ...step(was) });
  };
  const samplesOf = (url: string): Samples => samples.getOrInsertComputed(url, createSamples);
  const withSlowFlag = ({ url, probe }: Member): Member['probe'] => {
    // Start from the baseline latency that was stored before the last restart, if any.
    const tracker = latencyTrackers.getOrInsertComputed(url, () => createLatencyTracker(probe.slow?.usualMs));
    tracker.add(probe);
    const slow = tracker.slow();
    if (slow === probe.slow) return probe;
    const { slow: _before, ...rest } = probe;
    return slow === undefined ? rest : { ...rest, slow };
  };
  const shownInstances: MemberDetails['shownInstances'] = () =>
    savedList ?? { part: instancesPart, value: instances.annotated() };
  /** History stands in only after a failure, so that a healthy start does not show old values for a moment. */
  const applySaved = (snapshot: ClusterSnapshot): void => {
    const failure = [snapshot.rings.instances, snapshot.parts.members].find(
      ({ status }) => status === 'failed',
    );
    const lastKnown = instances.list() === null ? instances.lastKnown() : [];
    if (lastKnown.length === 0 || snapshot.rings.instances.status === 'refused') savedList = null;
    else if (failure !== undefined) {
      const observedAtMs = instances.readAtMs();
      const value = savedList?.value ?? lastKnown.map((each) => asUnknown(each, observedAtMs));
      savedList = { part: { ...partOf(failure), observedAtMs }, value };
    }
    for (const member of snapshot.members) {
      const saved = savedMembers.get(member.url);
      if (saved === undefined) continue;
      const isDown = snapshot.parts.members.status === 'failed' || unreachableSinceMs(member) !== null;
      if (isDown) amend(member.url, () => ({ saved }));
      if (isDown || !isUnread(recordOf(member.url))) savedMembers.delete(member.url);
    }
  };
  /** Memoized, because every published snapshot reads this for up to 1,000 members. */
  const viewOf = ({ url, server_name }: ListedMember): MemberView => {
    const record = recordOf(url);
    const { state, hardware, poolUsage, unavailablePools, server, saved } = record;
    const savedCounts =
      saved && savedList && (indexOfSaved(savedList.value).counts.get(server_name) ?? NO_INSTANCES);
    const counts = instances.counts(server_name) ?? savedCounts ?? null;
    const reading = usage.counters(
      server_name,
      Math.max(state.part.observedAtMs ?? 0, hardware.part.observedAtMs ?? 0),
    );
    // Compare individual fields, because the record object itself is replaced on every probe.
    const known = views.get(url);
    if (
      known?.state === state &&
      known.hardware === hardware &&
      known.poolUsage === poolUsage &&
      known.unavailablePools === unavailablePools &&
      known.server === server.value &&
      known.saved === saved &&
      known.list === pools &&
      known.reading === reading &&
      known.counts === counts
    )
      return known;
    const from = { state, hardware, poolUsage, unavailablePools, server: server.value, list: pools, counts };
    const own = counts && (instances.byMember().get(server_name) ?? []);
    const measured = withRootPools(
      vitalsOf(record, counts, () => instances.on(server_name)),
      own ?? [],
    );
    const vitals = withCommittedMemory(measured, reading, instances.list() && own);
    const view = {
      ...from,
      saved,
      reading,
      vitals: reading ? withInstanceFigures(vitals, reading, own, pools) : vitals,
      pools: orSaved({ part: poolsPart(record), value: poolsOf(record, pools) }, saved?.pools).value,
    };
    views.set(url, view);
    return view;
  };
  const rememberReserves = (url: string, vitals: MemberMetrics): void => {
    const known = recordOf(url).reserves ?? [];
    const reserves = nextReserves(known, poolSpacesOf(vitals), pools);
    if (isDeepStrictEqual(reserves, known)) return;
    amend(url, () => ({ reserves }));
    views.delete(url);
  };
  const presented = ({ part, value }: CachedPart<readonly Instance[]>): InstancesResponse => ({
    part,
    value: value?.map(inspections.present).toSorted(compareInstances) ?? null,
  });
  /** Applies `make` to the named member, if it exists. */
  const forMember = <T>(name: string, make: (member: ListedMember) => T): T | undefined => {
    const member = members.get(name);
    return member === undefined ? undefined : make(member);
  };
  const setMembers = (list: readonly ListedMember[]): void => {
    // A standalone server can get another URL when it becomes a cluster.
    const carried = listed.length === 1 && list.length === 1 ? samples.get(listed[0]?.url ?? '') : undefined;
    if (carried !== undefined && list[0] !== undefined) samples.set(list[0].url, carried);
    listed = list.map(({ server_name, url }) => ({ server_name, url }));
    members = new Map(listed.map((member) => [member.server_name, member]));
    usage.retain(new Set(members.keys()));
    const present = new Set(listed.map(({ url }) => url));
    for (const kind of [records, samples, latencyTrackers, probedAtMs, clocks, views, sampled]) {
      for (const url of kind.keys()) if (!present.has(url)) kind.delete(url);
    }
  };

  return {
    instances,
    inspections,
    usage,
    volumes: createVolumes(),
    replicators,
    repeatedOperations: createRepeatedOperations(),
    placementSettings: () => placement,
    updatePlacementSettings(response, nowMs) {
      const next = response.ok ? response.value : placement && { failingSinceMs: nowMs, ...placement };
      if (!isDeepStrictEqual(next, placement)) placement = next;
    },
    setPools(list) {
      pools = list;
    },
    poolNames: () => [
      ...new Set([...records.values()].flatMap(({ state }) => Object.keys(state.value?.storage_pools ?? {}))),
    ],
    setUnavailablePools(url, names) {
      if (!jsonEqual(recordOf(url).unavailablePools ?? [], names))
        amend(url, () => ({ unavailablePools: names }));
    },
    serverOf: (url) => recordOf(url).server,
    updateServer(url, value, nowMs) {
      const before = recordOf(url).server.value;
      amend(url, ({ server }) => ({ server: updatePart(server, { ok: true, value }, nowMs) }));
      if (value === before) return;
      if (value.api_extensions.includes(STATE_EXTENSION)) return;
      amend(url, ({ state }) => ({
        state: updatePart(state, err(missingExtension(STATE_EXTENSION)), nowMs),
      }));
    },
    clockOf: (url) => clocks.get(url),
    updateClock: (url, sample) => void clocks.set(url, sample),
    updateState: (url, response, nowMs) =>
      amend(url, ({ state }) => ({
        state: updatePart(state, response, nowMs),
        ...(response.ok && { unreadPools: NO_UNREAD_POOLS }),
      })),
    updateHardware: (url, response, nowMs) =>
      amend(url, ({ hardware }) => ({ hardware: updatePart(hardware, response, nowMs) })),
    updatePools: (url, response, nowMs, failures) =>
      amend(url, (was) => {
        const read = response.ok ? { ...response, value: Object.fromEntries(response.value) } : response;
        const lastOf = (pool: string): UnreadPool['last'] => {
          const [figures, atMs] = [new Map(usages(was)).get(pool), poolsPart(was).observedAtMs];
          return figures === undefined || atMs === null ? null : { usage: figures, atMs };
        };
        return {
          poolUsage: updatePart(was.poolUsage, read, nowMs),
          ...(failures && {
            unreadPools: nextUnreadPools(was.unreadPools ?? NO_UNREAD_POOLS, failures, lastOf),
          }),
        };
      }),
    unreadPools: (url) => recordOf(url).unreadPools ?? NO_UNREAD_POOLS,
    restore(saved) {
      savedMembers = saved;
    },
    mergeInto(snapshot) {
      applySaved(snapshot);
      const known = snapshot.members.map(viewOf);
      const filled = snapshot.members.map((member, index) => {
        const probe = withSlowFlag(member);
        const vitals = known[index]?.vitals ?? member.vitals;
        // Return the same object if it is unchanged, because several consumers compare members by reference.
        return probe === member.probe && vitals === member.vitals ? member : { ...member, probe, vitals };
      });
      return {
        ...snapshot,
        members: filled,
        pools: poolTotals(known.map((view) => view.pools)),
      };
    },
    record(snapshot) {
      instancesPart = partOf(snapshot.rings.instances);
      // Check the count too, because a late response from a removed member leaves an extra record.
      if (!isSameList(listed, snapshot.members) || records.size > listed.length) setMembers(snapshot.members);
      for (const member of snapshot.members) {
        const { url, probe, vitals } = member;
        if (probe.observedAtMs !== null && probe.observedAtMs !== probedAtMs.get(url)) {
          probedAtMs.set(url, probe.observedAtMs);
          samplesOf(url).probed(probe);
        }
        const last = sampled.get(url);
        const { pools: own, vitals: current } = viewOf(member);
        if (last?.vitals === vitals && last.pools === own) continue;
        sampled.set(url, { vitals, pools: own });
        rememberReserves(url, current);
        samplesOf(url).measured(vitals, usedShares(own));
      }
    },
    *share() {
      yield* usage.share();
      yield inspections.share();
      yield { kind: 'replicators', value: replicators.list };
      yield { kind: 'pools', value: pools };
      yield { kind: 'placement', value: placement };
      yield { kind: 'instances', value: shownInstances().value };
      for (const [url, value] of records) yield { kind: 'member', url, value };
    },
    applyShared(detail) {
      savedList = null;
      if (detail.kind === 'pools') pools = detail.value;
      else if (detail.kind === 'replicators') replicators.list = detail.value;
      else if (detail.kind === 'placement') placement = detail.value;
      else if (detail.kind === 'inspections') inspections.update(new Map(detail.value));
      else if (detail.kind === 'usage') usage.applyShared(detail);
      else if (detail.kind === 'member') records.set(detail.url, detail.value);
      else if (detail.value === null) instances.clear();
      else instances.replace(detail.value);
    },
    onClockJump(byMs) {
      // A reserve has no timestamp, and those from history are not on this clock.
      for (const [url, record] of records) {
        const { reserves, saved } = record;
        records.set(url, {
          ...NEW_RECORD,
          ...(reserves && { reserves }),
          ...(saved && isUnread(record) && { saved }),
        });
      }
      for (const kind of [latencyTrackers, probedAtMs, clocks, views, sampled]) kind.clear();
      usage.clear();
      for (const each of samples.values()) each.shift(byMs);
    },
    detail: (name) =>
      forMember(name, (member) => {
        const record = recordOf(member.url);
        return {
          server_name: member.server_name,
          server: orSaved(record.server, record.saved?.server),
          state: orSaved(record.state, record.saved?.state),
          pools: orSaved({ part: poolsPart(record), value: viewOf(member).pools }, record.saved?.pools),
        };
      }),
    hardware: (name) =>
      forMember(name, (member) => {
        const record = recordOf(member.url);
        return orSaved(hardwareOf(record, viewOf(member).vitals), record.saved?.hardware);
      }),
    instancesOn: (name) =>
      forMember(name, ({ server_name }) => {
        const { part, value } = shownInstances();
        return presented({ part, value: value?.filter(({ location }) => location === server_name) ?? null });
      }),
    allInstances: () => presented(shownInstances()),
    shownInstances,
    series: (name, range, nowMs) => forMember(name, ({ url }) => samplesOf(url).series(range, nowMs)),
  };
}

/** The values derived from a record, with the inputs used for memoization. */
type MemberView = Pick<MemberRecord, 'state' | 'hardware' | 'poolUsage'> & {
  unavailablePools: MemberRecord['unavailablePools'];
  saved: SavedMember | undefined;
  reading: MemberCounters | undefined;
  server: ServerFacts | null;
  list: StoragePool[] | null;
  counts: InstanceCounts | null;
  vitals: MemberMetrics;
  pools: MemberPool[] | null;
};

/** Returns a poll's status without its polling interval. */
const partOf = ({ status, failure, observedAtMs, failingSinceMs }: PartState): PartState => ({
  status,
  failure,
  observedAtMs,
  failingSinceMs,
});
