/**
 * Converts cluster views to history records and events. Only changed values are emitted, and data that the
 * delta shows to be unchanged is skipped.
 */

import * as z from 'zod/mini';
import { verdictOf } from '#core/domain/activity/diff.ts';
import { MAX_WARNINGS } from '#core/domain/activity/limits.ts';
import { memberOfWarning } from '#core/domain/activity/warning.ts';
import { isFresh, isProbeFresh } from '#core/domain/freshness.ts';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { ClusterView, Delta } from '#core/wire/delta.ts';
import type { HardwareResponse, MemberDetail } from '#core/wire/detail.ts';
import type { ClusterSnapshot, SlowPolls } from '#core/wire/snapshot.ts';
import type { Warning } from '#core/wire/warning.ts';
import { LEADER_LANE, VERDICT_LANE, instanceName, memberLane } from '../facts.ts';
import type { Fact, Json, NewOccurrence } from '../store.ts';
import { FrameFact, SlowPollsFact } from '../stored/cluster.ts';
import { HardwareFact } from '../stored/hardware.ts';
import { InstanceProblemFact } from '../stored/instance-problem.ts';
import { AddressesFact } from '../stored/instance.ts';
import { LeaderLane, MemberLane, VerdictLane } from '../stored/lanes.ts';
import { CountsFact, HostFact, MemberFact, PoolsFact, ServerFact } from '../stored/member.ts';
import { PlacementFact } from '../stored/placement.ts';
import { ProblemFact } from '../stored/problem.ts';
import { InstanceStateFact } from '../stored/transitions.ts';
import { VolumeFact, volumeFactName } from '../stored/volume.ts';
import { WarningFact } from '../stored/warning.ts';
import {
  frameFact,
  hardwareFact,
  hostFact,
  memberFact,
  memberLaneOf,
  poolsFact,
  slowPollsFact,
  serverFact,
  warningFact,
} from './encode.ts';
import { type ListedInstances, createInstanceLedgers } from './instance-ledgers.ts';
import { type Ledger, createLedger } from './ledger.ts';
import {
  type OperationCounts,
  createActionTracker,
  createOperationTracker,
  lifecycleOccurrences,
} from './occurrences.ts';

export type MemberDataSource = {
  detail(member: string): MemberDetail | undefined;
  hardware(member: string): HardwareResponse | undefined;
  /** Null if the instance list is unknown. */
  allInstances(): ListedInstances | null;
  instanceRecords?(): readonly InstanceRecord[];
  /** Returns the same array until an entry changes. */
  expectedAddresses?(): readonly AddressesFact[];
  /** Returns the same array until an entry changes, and null until the volumes have been listed. */
  listedVolumes?(): readonly VolumeFact[] | null;
  /** Null until the settings have been read. */
  placement?(): PlacementFact | null;
  repeatedOperations?: OperationCounts;
};

/**
 * The longest delay before a poll finds a new warning. If LXD first saw the warning within this time, LXD's
 * timestamp is used as its start.
 */
const WARNING_DELAY_MS = 120_000;
const warningStartMs = ({ firstSeenAtMs }: Warning, nowMs: number): number =>
  firstSeenAtMs !== null && firstSeenAtMs <= nowMs && nowMs - firstSeenAtMs < WARNING_DELAY_MS
    ? firstSeenAtMs
    : nowMs;

/**
 * Minimum interval between history records of the polling status. A poll that fails for only some members
 * would otherwise change status with every response.
 */
const SLOW_POLL_FACT_INTERVAL_MS = 30_000;

/** Whether the polling status must be recorded without waiting for the interval. */
const hasUrgentChange = (stored: SlowPollsFact | undefined, { instances, events }: SlowPolls): boolean =>
  // This status decides whether the uptime of instances is known.
  stored?.instances.status !== instances.status ||
  // The socket usually reconnects within a second, which must not be recorded as a long failure.
  (stored.events.status !== 'ok' && events.status === 'ok');

export type NewRecords = { facts: Fact[]; occurrences: NewOccurrence[] };

export type RecordWriter = {
  /**
   * Loads the current history records so that they are not written again, and makes the next view be compared
   * in full. `ended` lists the operations and actions whose end is already stored.
   */
  restore(facts: readonly Fact[], ended?: readonly string[]): void;
  /** Makes the next view be written in full. */
  rewrite(): void;
  recordView(view: ClusterView, delta: Delta): NewRecords;
  recordDetails(names: readonly string[], snapshot: ClusterSnapshot): Fact[];
  /** Returns the counts of repeated operations that a stop would lose. */
  drainCounts(nowMs: number): NewOccurrence[];
};

/** Makes the ledger contain exactly these entries. */
function replaceEntries<T extends Json>(
  ledger: Ledger<T>,
  entries: readonly T[],
  nameOf: (entry: T) => string,
  nowMs: number,
): void {
  const byName = new Map(entries.map((entry) => [nameOf(entry), entry]));
  for (const [name, entry] of byName) ledger.put(name, nowMs, entry);
  for (const name of ledger.names()) if (!byName.has(name)) ledger.drop(name, nowMs);
}

export function createRecordWriter(memberData: MemberDataSource): RecordWriter {
  let facts: Fact[] = [];
  const emit = (fact: Fact): void => {
    facts.push(fact);
  };
  const drainFacts = (): Fact[] => {
    const all = facts;
    facts = [];
    return all;
  };
  const frames = createLedger('frame', FrameFact, emit);
  const slowPolls = createLedger('rings', SlowPollsFact, emit);
  const members = createLedger('member', MemberFact, emit);
  const hosts = createLedger('host', HostFact, emit);
  const pools = createLedger('pools', PoolsFact, emit);
  const counts = createLedger('counts', CountsFact, emit);
  const servers = createLedger('server', ServerFact, emit);
  const hardware = createLedger('hardware', HardwareFact, emit);
  const warnings = createLedger('warning', WarningFact, emit);
  const lanes = createLedger('lane', z.union([MemberLane, LeaderLane, VerdictLane]), emit);
  const instances = createInstanceLedgers(emit);
  const problems = createLedger('instance-problem', InstanceProblemFact, emit);
  const intervals = createLedger('problem', ProblemFact, emit);
  const states = createLedger<InstanceRecord>('instance-state', InstanceStateFact, emit);
  const addresses = createLedger('addresses', AddressesFact, emit);
  const volumes = createLedger('volume', VolumeFact, emit);
  const placement = createLedger('placement', PlacementFact, emit);
  const memberLedgers = [members, hosts, pools, counts, servers, hardware];
  const all = [
    ...memberLedgers,
    frames,
    slowPolls,
    warnings,
    lanes,
    problems,
    intervals,
    states,
    addresses,
    volumes,
    placement,
  ];
  const operations = createOperationTracker(memberData.repeatedOperations);
  const recordedActions = new Set<string>();
  const endedActions = createActionTracker(recordedActions);

  let isFirst = true;
  let writtenAddresses: readonly AddressesFact[] | undefined;
  let writtenVolumes: readonly VolumeFact[] | null = null;
  let hasWarningList = false;
  let slowPollsAtMs = Number.NEGATIVE_INFINITY;
  /**
   * The last recorded status of each member. It can become stale without any new data, so it is checked on
   * every view.
   */
  const lastSeen = new Map<string, MemberLane & { isFresh: boolean }>();

  const recordMembers = (snapshot: ClusterSnapshot, delta: Delta): void => {
    const { observedAtMs: nowMs } = snapshot;
    const changedNames = new Set([
      ...delta.members.map(({ server_name }) => server_name),
      ...Object.keys(delta.probes),
    ]);
    for (const member of snapshot.members) {
      const { server_name: name, probe, vitals } = member;
      const previous = isFirst ? undefined : lastSeen.get(name);
      const lane = memberLaneOf(member, snapshot, nowMs);
      const fresh = isProbeFresh(probe, snapshot, nowMs);
      const hasChanged =
        previous?.isFresh !== fresh ||
        previous.status !== lane.status ||
        previous.ours !== lane.ours ||
        previous.slow !== lane.slow ||
        previous.isPartitioned !== lane.isPartitioned ||
        previous.isWaiting !== lane.isWaiting;
      if (hasChanged || changedNames.has(name))
        members.put(name, nowMs, memberFact(member, members.get(name), snapshot, nowMs));
      const { instances: own, rootPools } = vitals;
      if (own !== null) counts.put(name, nowMs, rootPools ? { ...own, rootPools } : own);
      if (!hasChanged) continue;
      lanes.put(memberLane(name), nowMs, lane);
      lastSeen.set(name, { ...lane, isFresh: fresh });
    }
  };
  const dropRemovedMembers = (snapshot: ClusterSnapshot): void => {
    const { observedAtMs: nowMs } = snapshot;
    const present = new Set(snapshot.members.map(({ server_name }) => server_name));
    for (const name of members.names()) {
      if (present.has(name)) continue;
      for (const ledger of memberLedgers) ledger.drop(name, nowMs);
      lastSeen.delete(name);
      lanes.drop(memberLane(name), nowMs);
      instances.dropMember(name, nowMs);
    }
  };
  /**
   * Marks the status of all stored members as unknown. They may still exist, but no member list has been
   * fetched since startup.
   */
  const markMembersUnknown = ({ observedAtMs: nowMs }: ClusterSnapshot): void => {
    for (const name of members.names()) lanes.put(memberLane(name), nowMs, { status: null, ours: 'unknown' });
  };
  const recordWarnings = ({
    warnings: list,
    members: listed,
    rings: { warnings: poll },
    observedAtMs: nowMs,
  }: ClusterSnapshot) => {
    const events: NewOccurrence[] = [];
    if (poll.status === 'pending' || poll.observedAtMs === null) return events;
    const addEvent = (phase: 'began' | 'ended', warning: Warning, atMs: number): void => {
      events.push({ kind: 'warning', phase, atMs, member: memberOfWarning(warning, listed), warning });
    };
    for (const warning of list) {
      const previous = warnings.get(warning.uuid);
      warnings.put(warning.uuid, nowMs, warningFact(warning, previous));
      // Warnings in the first list get no start event, because they started before recording did.
      if (previous === undefined && hasWarningList)
        addEvent('began', warning, warningStartMs(warning, nowMs));
    }
    hasWarningList = true;
    // The list may be truncated, so a missing warning may still be active.
    if (list.length >= MAX_WARNINGS) return events;
    const currentIds = new Set(list.map(({ uuid }) => uuid));
    for (const uuid of warnings.names()) {
      const warning = warnings.get(uuid);
      if (currentIds.has(uuid)) continue;
      warnings.drop(uuid, nowMs);
      if (warning !== undefined) addEvent('ended', warning, nowMs);
    }
    return events;
  };
  const recordCluster = (snapshot: ClusterSnapshot): void => {
    const { observedAtMs: nowMs, parts, leadership } = snapshot;
    frames.put('', nowMs, frameFact(snapshot, frames.get('')));
    const settings = memberData.placement?.() ?? null;
    if (settings !== null) placement.put('', nowMs, settings);
    if (
      isFirst ||
      hasUrgentChange(slowPolls.get(''), snapshot.rings) ||
      nowMs - slowPollsAtMs >= SLOW_POLL_FACT_INTERVAL_MS
    ) {
      if (slowPolls.put('', nowMs, slowPollsFact(snapshot, slowPolls.get('')))) slowPollsAtMs = nowMs;
    }
    const leader = isFresh(parts.members, snapshot, nowMs) ? (leadership?.member ?? null) : null;
    lanes.put(LEADER_LANE, nowMs, { member: leader });
    lanes.put(VERDICT_LANE, nowMs, { level: verdictOf(snapshot).level });
  };

  return {
    restore(storedFacts, ended = []) {
      operations.recorded(ended);
      for (const id of ended) recordedActions.add(id);
      for (const ledger of all) ledger.clear();
      const byKind = new Map(all.map((ledger) => [ledger.kind, ledger]));
      for (const fact of storedFacts) byKind.get(fact.kind)?.restore(fact);
      instances.restore(storedFacts);
      hasWarningList = (slowPolls.get('')?.warnings.observed ?? null) !== null;
      lastSeen.clear();
      isFirst = true;
    },
    rewrite() {
      for (const ledger of [...all, instances]) ledger.forgetValues();
      hasWarningList = false;
      isFirst = true;
    },
    recordView({ snapshot }, delta) {
      const occurrences = [...lifecycleOccurrences(delta), ...endedActions(snapshot)];
      if (delta.operations !== null || isFirst) {
        occurrences.push(...operations.ended(snapshot.operations, snapshot.observedAtMs));
      }
      occurrences.push(...operations.counted(snapshot.observedAtMs, snapshot.observedAtMs));
      // The first poll has not completed, so the view still shows data from before the restart.
      if (snapshot.parts.members.status === 'pending') {
        isFirst = true;
        return { facts: drainFacts(), occurrences };
      }
      recordMembers(snapshot, delta);
      if (isFirst || delta.order !== null) {
        if (snapshot.parts.members.observedAtMs === null) markMembersUnknown(snapshot);
        else dropRemovedMembers(snapshot);
      }
      recordCluster(snapshot);
      if (delta.warnings !== null || !hasWarningList || isFirst)
        occurrences.push(...recordWarnings(snapshot));
      instances.update(snapshot, memberData.allInstances);
      if (delta.instanceProblems !== undefined || isFirst)
        replaceEntries(problems, snapshot.instanceProblems ?? [], instanceName, snapshot.observedAtMs);
      if (delta.problems !== undefined || isFirst)
        replaceEntries(intervals, snapshot.problems ?? [], ({ key }) => key, snapshot.observedAtMs);
      replaceEntries(states, memberData.instanceRecords?.() ?? [], instanceName, snapshot.observedAtMs);
      const expected = memberData.expectedAddresses?.();
      if (expected && (expected !== writtenAddresses || isFirst))
        replaceEntries(addresses, expected, instanceName, snapshot.observedAtMs);
      writtenAddresses = expected;
      const listed = memberData.listedVolumes?.() ?? null;
      if (listed && (listed !== writtenVolumes || isFirst))
        replaceEntries(volumes, listed, volumeFactName, snapshot.observedAtMs);
      writtenVolumes = listed;
      isFirst = false;
      return { facts: drainFacts(), occurrences };
    },
    drainCounts: (nowMs) => operations.counted(Infinity, nowMs),
    recordDetails(names, snapshot) {
      const { observedAtMs: nowMs } = snapshot;
      const memory = new Map(snapshot.members.map(({ server_name, vitals }) => [server_name, vitals.memory]));
      for (const name of names) {
        const [detail, hardwareResponse] = [memberData.detail(name), memberData.hardware(name)];
        if (detail === undefined || hardwareResponse === undefined || members.get(name) === undefined)
          continue;
        servers.put(name, nowMs, serverFact(detail.server, servers.get(name), snapshot, nowMs));
        hosts.put(
          name,
          nowMs,
          hostFact(detail, hardwareResponse, memory.get(name) ?? null, hosts.get(name), snapshot, nowMs),
        );
        pools.put(name, nowMs, poolsFact(detail, pools.get(name), snapshot, nowMs));
        hardware.put(name, nowMs, hardwareFact(hardwareResponse, hardware.get(name), snapshot, nowMs));
      }
      return drainFacts();
    },
  };
}
