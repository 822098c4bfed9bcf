/** Feeds lists, events and operations to the instance reducer, and requests the readings that it waits for. */

import { isFinal } from '#core/domain/activity/operation.ts';
import { isDatabaseFailing } from '#core/domain/database/reachability.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { isFresh } from '#core/domain/freshness.ts';
import {
  isHiddenByLateReport,
  isLost,
  isObsolete,
  isOwnStop,
  outageAtOf,
  wantedFromMs,
} from '#core/domain/instances/follow-up.ts';
import { STOP_EVENTS, instanceOf, isMoveCopy } from '#core/domain/instances/instance-events.ts';
import {
  type OperationsOf,
  hasRequestor,
  indexOperations,
  isMove,
  mayStop,
} from '#core/domain/instances/instance-requests.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import {
  type DatabaseGap,
  type InstanceObservation,
  type InstanceRecord,
  diagnosisOf,
  isFinished,
} from '#core/domain/instances/interruption.ts';
import { nextRecord } from '#core/domain/instances/reducer.ts';
import { withOperations, withActorName } from '#core/domain/instances/stop-evidence.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { hidesGuestReboots } from '#core/domain/server-behavior.ts';
import { withMovedTimes } from '#core/util/moved-times.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceProblem, InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';
import { type FailedStarts, trackFailedStarts } from './failed-starts.ts';
import { type Freezes, trackFreezes } from './freezes.ts';
import { keepNotes } from './instance-notes.ts';
import { trackRenames, underNewNames } from './instance-renames.ts';
import { type MemberEvidence, createMemberEvidence } from './member-evidence.ts';
import {
  type Readings,
  type Records,
  applyEvent,
  applyList,
  applyShutdowns,
  applyUnseenStarts,
  findMoveCopy,
  rename,
} from './open-interruptions.ts';
import { type RestartLoops, createRestartLoops } from './restart-loops.ts';
import { trackReturns } from './returns.ts';
import { type ExplainStart, type ReadStartError, createStartLogs, withStartLog } from './start-logs.ts';

export type InstanceStatesDeps = {
  /** The snapshot from which polling starts. */
  first: ClusterSnapshot;
  instances: Instances;
  /** False until the first list has arrived. */
  isListed(): boolean;
  now(): number;
  operations(): readonly Operation[];
  /** Schedules a read of each instance, no earlier than its `fromMs`. */
  read(wanted: readonly WantedReading[]): void;
  readStartError: ReadStartError;
};

export type WantedReading = { instance: InstanceRef; fromMs: number };

/** Returns what is known about an instance in the current snapshot. */
export type Observe = (instance: InstanceRef) => InstanceObservation;

export type InstanceStates = MemberEvidence & {
  records: Records;
  loops: RestartLoops;
  freezes: Pick<Freezes, 'explain'>;
  failedRetry: FailedStarts['failedRetry'];
  explainStart: ExplainStart;
  /** The instances that have been frozen for too long, as of the last call of `advance`. */
  frozen(): readonly InstanceProblem[];
  /** Passes the records and the reasons on to the instance list. Call it after the last change to them. */
  commit(): void;
  onEvent(event: LifecycleEvent, nowMs: number): void;
  /** Replaces the label of a user whose name has become known. */
  nameActor(label: string, name: string): void;
  /** Advances every record. Returns null if there is no instance list to compare them with. */
  advance(snapshot: ClusterSnapshot): Observe | null;
};

const byId = <T extends InstanceRef>(items: readonly T[]): Map<string, T> =>
  new Map(items.map((item) => [instanceId(item), item]));

const seesOperations = ({ rings: slowPolls }: ClusterSnapshot): boolean =>
  slowPolls.operations.status !== 'refused' && slowPolls.operations.status !== 'unsupported';

export function trackInstanceStates(deps: InstanceStatesDeps): InstanceStates {
  const { first, instances } = deps;
  const saved = instances.resume(first.rings.instances.observedAtMs);
  // A deadline from before the clock was set back must not lie hours ahead.
  const resumedAtMs = deps.now();
  const records = byId(withMovedTimes(saved?.records ?? [], (atMs) => Math.min(atMs, resumedAtMs)));
  const loops = createRestartLoops(first.instanceProblems ?? [], first.watchedSinceMs);
  let readings: Readings = { byId: byId(saved?.list ?? []), readAtMs: () => saved?.readAtMs ?? 0 };
  let compared: readonly Instance[] | null = null;
  /** When each instance with a record was first missing from the list. */
  let unlistedAtMs = new Map<string, number>();
  let hasAccess = true;
  /** Whether Rollcall has not run, or could not read the list, since the last comparison. */
  let hasGap = true;
  let databaseGap: DatabaseGap | null = null;
  const freezes = trackFreezes(saved?.list ?? [], first.instanceProblems ?? [], resumedAtMs);
  let frozen: readonly InstanceProblem[] = [];
  let lost: string[] = [];
  /** The results of an outage that a newer record has replaced. They hold if the same outage only hid them again. */
  const displaced = new Map<string, InstanceRecord>();
  /** Whether an instance is hidden by a late report, so that the list must be compared again although it is the same. */
  let isComparisonDue = false;
  const renames = trackRenames((instance) => indexOperations(deps.operations())(instance).some(isMove));
  const returns = trackReturns(records, renames.hasLeft);
  const explainStart = createStartLogs(deps.readStartError);
  const failedStarts = trackFailedStarts(records, deps.operations, explainStart);
  const notes = keepNotes(saved?.list ?? []);

  const observer = (snapshot: ClusterSnapshot, previous: Readings): Observe => {
    const { observedAtMs: nowMs, parts, cluster } = snapshot;
    const members = new Map<string | undefined, ClusterSnapshot['members'][number]>(
      records.size + loops.problems.size + frozen.length === 0
        ? []
        : snapshot.members.map((each) => [each.server_name, each]),
    );
    const disruptionOf: InstanceObservation['disruptionOf'] = (name) => members.get(name)?.disruption;
    return (ref) => {
      const id = instanceId(ref);
      const record = records.get(id);
      const instance = readings.byId.get(id) ?? (record && findMoveCopy(record, readings));
      return {
        nowMs,
        instance,
        readAtMs: readings.readAtMs(id),
        previousReadAtMs: instance ? previous.readAtMs(id) : (unlistedAtMs.get(id) ?? nowMs),
        host: members.get(instance?.location),
        disruptionOf,
        canDecide: isFresh(parts.members, snapshot, nowMs),
        hidesGuestReboots: hidesGuestReboots(cluster),
        isLooping: loops.problems.has(id),
        isStartInDoubt: failedStarts.isInDoubt(id),
        databaseGap,
        seesOperations: seesOperations(snapshot),
      };
    };
  };

  const openRecords = (snapshot: ClusterSnapshot, previous: Readings): void => {
    const results = [...records].filter(([, each]) => each.by?.kind === 'outage' && isFinished(each));
    applyList(records, previous, readings.byId, snapshot.observedAtMs);
    const observe = observer(snapshot, previous);
    isComparisonDue = false;
    for (const [id, result] of results.filter(([each, before]) => records.get(each) !== before)) {
      const isKept = isHiddenByLateReport(result, observe(result), snapshot.cluster);
      (isKept ? records : displaced).set(id, result);
      isComparisonDue ||= isKept;
    }
  };

  const advanceRecords = (
    snapshot: ClusterSnapshot,
    observe: Observe,
    operationsOf: OperationsOf,
  ): WantedReading[] => {
    const names = new Set(snapshot.members.map(({ server_name }) => server_name));
    const wanted: WantedReading[] = [];
    const unlisted = new Map<string, number>();
    for (const [id, before] of records) {
      const observed = observe(before);
      let record = before;
      // Events and records keep the old name of a renamed member.
      if (observed.host && !names.has(record.member) && record.state.is !== 'running') {
        const member = observed.host.server_name;
        record = { ...record, member, ...(record.by && { by: { ...record.by, member } }) };
      }
      // After a restart, an operation is missing until the list has been read.
      const operations = operationsOf(record).filter(mayStop);
      const mayHaveEnded = record.evidence.operation && snapshot.rings.operations.status !== 'pending';
      if (operations.length > 0 || mayHaveEnded)
        record = { ...record, evidence: withOperations(record, operations) };
      if (observed.instance === undefined) returns.keep(record);
      record = nextRecord(withStartLog(record, explainStart), observed);
      if (isFinished(record)) {
        const hasKeptRunning = record.state.is === 'running' && record.state.result === 'keptRunning';
        const result = displaced.get(id);
        if (result && hasKeptRunning && outageAtOf(result) === outageAtOf(record)) record = result;
        displaced.delete(id);
      }
      if (record.state.is === 'idle') displaced.delete(id);
      if (isObsolete(record, observed)) records.delete(id);
      else if (!jsonEqual(record, before)) records.set(id, record);
      if (record.state.is === 'idle') loops.forget(id);
      // An instance has one problem at a time.
      else if (diagnosisOf(record)) loops.problems.delete(id);
      if (record.state.is === 'excused' && isLost(record, observed)) lost.push(id);
      if (observed.instance === undefined) unlisted.set(id, observed.previousReadAtMs);
      const fromMs = wantedFromMs(record, observed);
      if (fromMs !== undefined) wanted.push({ instance: record, fromMs });
    }
    unlistedAtMs = unlisted;
    return wanted;
  };

  return {
    ...createMemberEvidence({
      records,
      instances,
      hasAccess: () => hasAccess,
      isCompared: () => compared !== null,
      databaseGap: () => databaseGap,
    }),
    records,
    loops,
    freezes,
    failedRetry: failedStarts.failedRetry,
    explainStart,
    frozen: () => frozen,
    commit() {
      instances.setRecords([...records.values()], renames.hasLeft);
      if (compared === null) return;
      instances.setNotes(
        notes.update({
          listed: readings.byId,
          records,
          frozen: freezes.reasons(),
          lost,
          mayReturn: renames.hasLeft,
        }),
      );
    },
    onEvent(event, nowMs) {
      const ref = instanceOf(event);
      // LXD 5.0 sends events even without access to the instances, but nothing could confirm them.
      if (ref === null || isMoveCopy(ref.name) || !hasAccess) return;
      const { action, previousName, location } = event;
      const id = instanceId(ref);
      const isStart = action === 'instance-started' || action === 'instance-restarted';
      if (previousName !== undefined) rename(records, instanceId({ ...ref, name: previousName }), ref);
      if (
        isStart &&
        !hasRequestor(event) &&
        (action === 'instance-restarted' || isOwnStop(records.get(id)))
      ) {
        const isRestartRequested = indexOperations(deps.operations().filter(mayStop))(ref).some(
          (each) => !isFinal(each) || nowMs - (each.updatedAtMs ?? 0) < GRACE_MS.lateEvent,
        );
        if (!isRestartRequested) loops.count({ ...ref, member: location ?? '' }, action, nowMs);
      }
      freezes.onEvent(id, event, nowMs);
      if (isStart || STOP_EVENTS.has(action))
        failedStarts.screen(id, event, nowMs, () => applyEvent(records, ref, event, readings, nowMs));
    },
    nameActor(label, name) {
      for (const [id, record] of records) {
        const evidence = withActorName(record.evidence, label, name);
        if (evidence !== record.evidence) records.set(id, { ...record, evidence });
      }
    },
    advance(snapshot) {
      hasAccess = snapshot.rings.instances.status !== 'refused';
      const { failingSinceMs: fromMs } = snapshot.parts.members;
      if (
        fromMs !== null &&
        snapshot.observedAtMs - fromMs >= GRACE_MS.lateEvent &&
        isDatabaseFailing(snapshot, snapshot.observedAtMs)
      )
        databaseGap = { fromMs, toMs: snapshot.observedAtMs };
      const isFailing = snapshot.rings.instances.status === 'failed';
      hasGap ||= isFailing;
      const list = instances.list();
      if (list === null || !hasAccess || !deps.isListed() || snapshot.parts.members.status === 'pending')
        return null;
      let previous = readings;
      readings = { byId: list === compared ? previous.byId : byId(list), readAtMs: instances.readTimes() };
      const { observedAtMs: nowMs } = snapshot;
      if (list !== compared) {
        const changes = renames.compare(previous, readings.byId, nowMs);
        for (const change of changes) {
          rename(records, instanceId(change.from), change.to);
          freezes.rename(instanceId(change.from), instanceId(change.to));
          notes.onRename(change, nowMs);
        }
        freezes.applyList(previous.byId, readings.byId, nowMs);
        previous = underNewNames(previous, [
          ...changes,
          ...returns.compare(previous, readings.byId, changes),
        ]);
        if (hasGap) applyUnseenStarts(records, previous, readings.byId);
      }
      hasGap = isFailing;
      if (list !== compared || isComparisonDue) openRecords(snapshot, previous);
      compared = list;
      applyShutdowns(records, snapshot, instances.byMember, readings);
      const wanted = failedStarts.advance(readings, nowMs);
      loops.expire(nowMs);
      const operations = deps.operations();
      const operationsOf = indexOperations(operations);
      frozen = freezes.advance(readings.byId, {
        nowMs,
        readAtMs: readings.readAtMs,
        operations,
        operationsOf,
        hasOperations: snapshot.rings.operations.status !== 'pending',
        seesOperations: seesOperations(snapshot),
      });
      const observe = observer(snapshot, previous);
      lost = [];
      deps.read(
        records.size === 0 ? wanted : [...wanted, ...advanceRecords(snapshot, observe, operationsOf)],
      );
      return observe;
    },
  };
}
