import { MAX_CHANGES, MAX_EVENTS } from '#core/domain/activity/limits.ts';
import { namesHiddenBy } from '#core/domain/database/cut-off.ts';
import { underLastNames } from '#core/domain/members/renames.ts';
import { flappingOf } from '#core/domain/problems/flapping.ts';
import { currentRecords } from '#core/domain/problems/reasons.ts';
import { asUnobserved, isOpenProblem } from '#core/domain/problems/record.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { confirmedPeriods, totalOutagesIn } from '#core/domain/summary/unreachable.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { isUnrecordedGap } from '#core/domain/verdict/recording-gap.ts';
import type { Result } from '#core/util/result.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import type { InstancesResponse } from '#core/wire/detail.ts';
import type { RecordedEvent } from '#core/wire/event.ts';
import type { DataGap, HistoryPoint } from '#core/wire/history-point.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { Operation } from '#core/wire/operation.ts';
import { withoutPlacement } from '#core/wire/placement.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { VIEW_KINDS, instanceKind } from '../facts.ts';
import type { HistoryReader } from '../history.ts';
import {
  type Fact,
  type HistoryStore,
  type ParsedRows,
  type StoreFailure,
  shortLivedCutoffOf,
} from '../store.ts';
import { PlacementFact } from '../stored/placement.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';
import { readStoredActivity } from './activity.ts';
import { readMemoryRises, readPoolRises } from './breakdown/rises.ts';
import { readSaturation } from './breakdown/saturation.ts';
import { readStorageBreakdown } from './breakdown/storage.ts';
import { readUsageBreakdown } from './breakdown/usage.ts';
import { type DecodedFacts, decodeFacts } from './decode.ts';
import { incidentsDuring } from './incidents.ts';
import { createInstanceReader } from './instance-reader.ts';
import { readJoinedEvents } from './joined-events.ts';
import { lastSeenAt } from './last-seen.ts';
import { readRenames, readFollowedSamples } from './member-names.ts';
import { reconstructOperations } from './past-operations.ts';
import { readProblems } from './problem-reader.ts';
import { MAX_SAMPLE_AGE_MS, readingsOf } from './readings.ts';
import { type PastTime, detailAt, hardwareAt, instancesAt, snapshotAt } from './rehydrate.ts';
import { seriesOf, stepsOf } from './series.ts';
import { shownProblemsOf } from './shown-problems.ts';
import { dataGapsOf, buildStatusHistory } from './status-history.ts';
import { catchStoreErrors, unwrap } from './store-reads.ts';
import { transitionsOf } from './transitions.ts';
import { capacitiesOf, trendRange, trendsOf } from './trends.ts';
import { weeklyFacts } from './weekly-facts.ts';

/**
 * The recorder writes at least every 10 s. After this long without a write, the time since then counts as a
 * data gap.
 */
const GAP_AFTER_MS = 30_000;
/** How far back to search for finished operations. Failed operations stay listed for 5 min. */
const ENDED_WITHIN_MS = 5 * 60_000;

export type HistoryReaderDeps = {
  store: HistoryStore;
  cluster: string;
  empty(atMs: number): ClusterSnapshot;
  /** Operations that are running now. They are not stored until they end. */
  runningOperations(): readonly Operation[];
  /** Called on every read with the rows that this version cannot parse, usually none. */
  onUnreadable(rows: readonly UnreadableRow[]): void;
  now(): number;
};

export function createHistoryReader({
  store,
  cluster,
  empty,
  runningOperations,
  onUnreadable,
  now,
}: HistoryReaderDeps): HistoryReader {
  const read = <T>(make: (unreadable: UnreadableRow[]) => Promise<T>): Promise<Result<T, StoreFailure>> =>
    catchStoreErrors(async () => {
      const unreadable: UnreadableRow[] = [];
      const result = await make(unreadable);
      onUnreadable(unreadable);
      return result;
    });
  const itemsOf = async <T>(
    stored: Promise<Result<ParsedRows<T>, StoreFailure>>,
    unreadable: UnreadableRow[],
  ): Promise<T[]> => {
    const rows = await unwrap(stored);
    unreadable.push(...rows.unreadable);
    return rows.items;
  };

  /** Returns an open data gap at the end of the history if writes have stopped. */
  const trailingGap = (lastMs: number): DataGap[] =>
    now() - lastMs > GAP_AFTER_MS ? [{ fromMs: lastMs + 1, toMs: null, cause: 'not-recorded' }] : [];

  /** The end of a data gap is not looked up, because that reads all later gaps. See `withGapEnd`. */
  const factsAtTime = async (
    atMs: number,
    kinds: readonly string[],
    unreadable: UnreadableRow[],
  ): Promise<{ moment: Omit<HistoryPoint, 'unreadable'>; when: PastTime; facts: Fact[] }> => {
    const [last, facts] = await Promise.all([
      unwrap(store.last(cluster)),
      unwrap(store.at(cluster, [...kinds, 'watch'], atMs)),
    ]);
    const firstMs = last?.firstMs ?? null;
    if (last === null || atMs < last.firstMs) {
      return {
        moment: { atMs, state: 'before', blind: null, firstMs },
        when: { atMs, seenMs: atMs },
        facts: [],
      };
    }
    const gaps = [...dataGapsOf(facts, unreadable), ...trailingGap(last.atMs)];
    // The trailing gap takes precedence over a recorded one that was left open.
    const dataGap = gaps.findLast((gap) => gap.fromMs <= atMs && (gap.toMs === null || atMs < gap.toMs));
    const seenMs = await lastSeenAt(store, cluster, atMs, dataGap);
    const state = dataGap === undefined ? 'recorded' : 'blind';
    return {
      moment: { atMs, state, blind: dataGap ?? null, firstMs, ...shortLivedCutoffOf(last) },
      when: { atMs, seenMs },
      facts,
    };
  };
  const withGapEnd = async (gap: DataGap, knownAtMs = now()): Promise<DataGap> => {
    const since = await unwrap(store.over(cluster, ['watch'], gap.fromMs, knownAtMs + 1));
    return { ...gap, toMs: since.find(({ fromMs }) => fromMs > gap.fromMs)?.fromMs ?? null };
  };
  const readingsAt = async (atMs: number, member?: string) =>
    readingsOf(await unwrap(store.samplesAt(cluster, atMs, MAX_SAMPLE_AGE_MS, member)));

  const joinedEvents: HistoryStore['occurrences'] = (query) =>
    catchStoreErrors(() => readJoinedEvents(store, query));

  const listsAt = async (
    atMs: number,
    unreadable: UnreadableRow[],
  ): Promise<Pick<ClusterView, 'changes' | 'events'>> => {
    const query = { cluster, fromMs: 0, toMs: atMs + 1 };
    const [changes, events] = await Promise.all([
      itemsOf(store.changes({ ...query, limit: MAX_CHANGES }), unreadable),
      itemsOf(joinedEvents({ ...query, kinds: ['lifecycle'], limit: MAX_EVENTS }), unreadable),
    ]);
    return { changes, events: events.flatMap(eventOf) };
  };
  const operationsAt = async (atMs: number, unreadable: UnreadableRow[]): Promise<Operation[]> => {
    const ended = { cluster, kinds: ['operation'] as const, fromMs: atMs - ENDED_WITHIN_MS, toMs: atMs + 1 };
    const [before, after] = await Promise.all([
      itemsOf(store.occurrences({ ...ended, limit: MAX_EVENTS }), unreadable),
      itemsOf(store.operationsUnderWay(cluster, atMs), unreadable),
    ]);
    return reconstructOperations({ before, after, now: runningOperations() }, atMs);
  };

  /**
   * Calls `make` with the history records of the member and of the cluster. Returns undefined if the member
   * did not exist at `atMs`.
   */
  const readMember = <T>(
    member: string,
    atMs: number,
    kinds: readonly string[],
    make: (decoded: DecodedFacts, past: PastTime, unreadable: UnreadableRow[]) => Promise<T> | T,
  ): Promise<Result<T | undefined, StoreFailure>> =>
    read(async (unreadable) => {
      const { facts, when } = await factsAtTime(atMs, ['member', ...kinds], unreadable);
      if (!facts.some(({ kind, name }) => kind === 'member' && name === member)) return undefined;
      const decoded = decodeFacts(
        facts.filter(({ kind, name }) => name === member || name === '' || kind === instanceKind(member)),
      );
      unreadable.push(...decoded.unreadable);
      return make(decoded, when, unreadable);
    });

  const allInstancesAt = async (atMs: number, unreadable: UnreadableRow[]): Promise<InstancesResponse> => {
    const { facts, when } = await factsAtTime(atMs, ['member', 'rings', 'counts'], unreadable);
    const members = facts.flatMap(({ kind, name }) => (kind === 'member' ? [name] : []));
    const instances = await unwrap(store.at(cluster, members.map(instanceKind), atMs));
    const decoded = decodeFacts([...facts, ...instances]);
    unreadable.push(...decoded.unreadable);
    return instancesAt(decoded, when);
  };

  const readConfirmed = async (
    outages: readonly ProblemRecord[],
    range: { fromMs: number; toMs: number },
    dataGaps: DataGap[],
  ): Promise<ReturnType<typeof confirmedPeriods>> =>
    outages.length === 0
      ? []
      : confirmedPeriods(outages, await unwrap(incidentsDuring(store, cluster, range)), dataGaps);

  const view: HistoryReader['view'] = (atMs) =>
    read(async (unreadable) => {
      const [{ moment, when, facts }, readings, lists, operations] = await Promise.all([
        factsAtTime(atMs, VIEW_KINDS, unreadable),
        readingsAt(atMs),
        listsAt(atMs, unreadable),
        operationsAt(atMs, unreadable),
      ]);
      const decoded = decodeFacts(facts);
      unreadable.push(...decoded.unreadable);
      const recording = {
        state: 'recording',
        sinceMs: null,
        reason: null,
        firstMs: moment.firstMs,
      } as const;
      const snapshot =
        decoded.frame === undefined
          ? { ...empty(atMs), recording }
          : snapshotAt(decoded.frame, decoded, readings, operations, recording, when);
      const outages = totalOutagesIn(currentRecords(situationOf(snapshot, atMs)).filter(isOpenProblem));
      const confirmed = await readConfirmed(outages, { fromMs: atMs, toMs: atMs + 1 }, []);
      return {
        view: { seq: 0, snapshot, ...lists, flapping: flappingOf(snapshot, lists.changes, atMs) },
        moment: {
          ...moment,
          blind: moment.blind && (await withGapEnd(moment.blind)),
          ...(confirmed.length > 0 && { unreachable: true }),
          unreadable: unreadable.length,
        },
      };
    });
  /**
   * Adds a summary sentence to the first known health level in the range, because the change that caused it
   * lies before the range.
   */
  const withSentence = async (levels: StatusHistory['levels']): Promise<StatusHistory['levels']> => {
    const index = levels.findIndex(({ level }) => level !== 'unknown');
    const first = levels[index];
    if (first === undefined || first.level === 'ok') return levels;
    const past = await unwrap(view(first.fromMs));
    const { sentence } = assess(past.view.snapshot, first.fromMs);
    return levels.with(index, { ...first, sentence });
  };

  const readLanes = async (
    fromMs: number,
    toMs: number,
    nowMs: number,
    unreadable: UnreadableRow[] = [],
    signal?: AbortSignal,
  ): Promise<StatusHistory> => {
    const [last, weeks, renamings] = await Promise.all([
      unwrap(store.last(cluster)),
      Array.fromAsync(weeklyFacts(store, cluster, ['lane', 'watch'], { fromMs, toMs, signal })),
      readRenames(store, { cluster, fromMs, toMs }, unreadable),
    ]);
    const facts = weeks.flat();
    const tail = last === null ? [] : trailingGap(last.atMs);
    const stored = dataGapsOf(facts, unreadable).map(async (gap) =>
      gap.toMs === null && toMs < nowMs ? withGapEnd(gap, nowMs) : gap,
    );
    const dataGaps = [...(await Promise.all(stored)), ...tail].filter((gap) => gap.fromMs < toMs);
    const firstMs = last?.firstMs ?? null;
    const range = { fromMs, toMs };
    const lanes = buildStatusHistory({ facts, renamings, dataGaps, firstMs, range, nowMs, unreadable });
    return { ...lanes, ...shortLivedCutoffOf(last) };
  };

  const reportUnreadable = async <T>(
    stored: Promise<Result<T & ParsedRows<unknown>, StoreFailure>>,
  ): Promise<Result<T & ParsedRows<unknown>, StoreFailure>> => {
    const rows = await stored;
    if (rows.ok) onUnreadable(rows.value.unreadable);
    return rows;
  };

  return {
    ...createInstanceReader({ store, cluster, read, trailingGap, now }),
    changes: (query) => reportUnreadable(store.changes({ cluster, ...query })),
    occurrences: (query) => reportUnreadable(joinedEvents({ cluster, ...query })),
    activity: (query) => read((unreadable) => readStoredActivity(store, { cluster, ...query }, unreadable)),
    digestOccurrences: (query) => reportUnreadable(store.digestOccurrences({ cluster, ...query })),
    sampleSteps: (wanted) => store.sampleSteps(wanted),
    samples: ({ namedAtMs, ...query }) =>
      namedAtMs === undefined
        ? store.samples({ cluster, ...query })
        : catchStoreErrors(() => readFollowedSamples(store, { cluster, ...query }, namedAtMs)),
    view,
    detail: (member, atMs) =>
      readMember(member, atMs, ['server', 'host', 'pools'], async (decoded, past) =>
        detailAt(member, decoded, await readingsAt(past.atMs, member), past),
      ),
    hardware: (member, atMs) =>
      readMember(member, atMs, ['hardware'], async (decoded, past) =>
        hardwareAt(member, decoded, await readingsAt(past.atMs, member), past),
      ),
    instances: (member, atMs) =>
      readMember(member, atMs, ['rings', 'counts', instanceKind(member)], (decoded, past) =>
        forApi(instancesAt(decoded, past)),
      ),
    allInstances: (atMs) => read(async (unreadable) => forApi(await allInstancesAt(atMs, unreadable))),
    placement: (atMs) =>
      read(async (unreadable) => {
        const { facts } = await factsAtTime(atMs, ['placement', 'pools'], unreadable);
        const decoded = decodeFacts(facts);
        unreadable.push(...decoded.unreadable);
        const pools = [...decoded.pools.values()].flatMap(({ value }) => value ?? []);
        const fact = facts.find(({ kind }) => kind === 'placement');
        const settings = (fact && readRow(PlacementFact, fact, unreadable)) ?? null;
        return { instances: await allInstancesAt(atMs, unreadable), settings, pools };
      }),
    series: (member, range, atMs) =>
      readMember(member, atMs, ['pools'], async ({ pools }) => {
        const totals = new Map(
          (pools.get(member)?.value ?? []).flatMap(({ name, totalBytes }) =>
            totalBytes === null ? [] : [[name, totalBytes]],
          ),
        );
        const steps = await unwrap(store.sampleSteps(stepsOf(range, atMs)));
        const rows = await readFollowedSamples(store, { cluster, members: [member], ...steps }, atMs);
        return seriesOf(steps, atMs, rows, totals);
      }),
    usageBreakdown: (query) =>
      read(async (unreadable) => {
        const { member, atMs } = query;
        const { facts } = await factsAtTime(atMs, ['member', 'pools', 'host'], unreadable);
        const own = facts.filter(({ name }) => (member ?? name) === name);
        if (member !== null && !own.some(({ kind }) => kind === 'member')) return undefined;
        return readUsageBreakdown({ store, cluster, trailingGap, unreadable }, query, decodeFacts(own));
      }),
    storageBreakdown: (query) =>
      readMember(query.member, query.atMs, ['pools'], async ({ pools }, past, unreadable) => {
        const readings = await readingsAt(past.atMs, query.member);
        return readStorageBreakdown(
          { store, cluster, trailingGap, unreadable },
          query,
          (pools.get(query.member)?.value ?? []).map((pool) => ({
            ...pool,
            usedBytes: query.live?.usedBytes.get(pool.name) ?? readings.pool(query.member, pool.name),
          })),
        );
      }),
    saturation: (query) =>
      read((unreadable) => readSaturation({ store, cluster, trailingGap, unreadable }, query)),
    rises: (query) =>
      readMember(query.member, query.atMs, ['pools'], async ({ pools }, past, unreadable) => {
        const deps = { store, cluster, trailingGap, unreadable };
        const readings = await readingsAt(past.atMs, query.member);
        const pool = pools.get(query.member)?.value?.find(({ name }) => name === query.pool);
        const usedBytes =
          query.pool === null
            ? readings.of(query.member, 'memoryUsed')
            : readings.pool(query.member, query.pool);
        if (usedBytes === null) return [];
        if (query.pool === null) return readMemoryRises(deps, query, usedBytes);
        return pool === undefined ? [] : readPoolRises(deps, query, { ...pool, usedBytes });
      }),
    trends: (members, atMs, name) =>
      read(async (unreadable) => {
        const range = await unwrap(store.sampleSteps(trendRange(atMs, name)));
        const capacities = capacitiesOf(members);
        const metrics = [...new Set([...capacities.values()].flatMap((each) => [...each.keys()]))];
        const [last, samples, facts] = await Promise.all([
          unwrap(store.last(cluster)),
          readFollowedSamples(store, { cluster, metrics, ...range }, atMs),
          unwrap(store.over(cluster, ['counts', 'rings', 'watch'], range.fromMs, range.toMs)),
        ]);
        const gaps = [...dataGapsOf(facts, unreadable), ...(last === null ? [] : trailingGap(last.atMs))];
        // Only some members still have a count from before the start of the history.
        if (last !== null) gaps.push({ fromMs: 0, toMs: last.firstMs, cause: 'not-recorded' });
        return trendsOf({ ...range, capacities, samples, facts, gaps }, unreadable);
      }),
    levels: (fromMs, toMs, signal) =>
      read(async (unreadable) => (await readLanes(fromMs, toMs, now(), unreadable, signal)).levels),
    problems: (fromMs, toMs, recordedByMs) =>
      read((unreadable) => readProblems(store, { cluster, fromMs, toMs, recordedByMs }, unreadable)),
    shownProblems: (query) =>
      read((unreadable) =>
        shownProblemsOf(
          weeklyFacts(store, cluster, ['problem'], { ...query, toMs: now() + 1 }),
          query,
          unreadable,
        ),
      ),
    transitions: (fromMs, toMs, kinds = ['instance-state', 'member'], signal, names) =>
      read(async (unreadable) =>
        transitionsOf(
          weeklyFacts(store, cluster, kinds, { fromMs, toMs: toMs + 1, signal }, names),
          unreadable,
        ),
      ),
    statusHistory: (fromMs, toMs, nowMs, member, signal) =>
      read(async (unreadable) => {
        const lanes = await readLanes(fromMs, toMs, nowMs, unreadable, signal);
        const stop = lanes.blind.find((gap) => gap.toMs === null && isUnrecordedGap(gap) && toMs >= nowMs);
        const range = { cluster, fromMs: lanes.fromMs, toMs: lanes.toMs, recordedByMs: nowMs, signal };
        const problems = (await readProblems(store, range, unreadable)).map((each) =>
          stop === undefined ? each : asUnobserved(each, stop.fromMs),
        );
        const unreachable = await readConfirmed(totalOutagesIn(problems), { fromMs, toMs }, lanes.blind);
        const statusHistory = { ...lanes, ...(unreachable.length > 0 && { unreachable }) };
        if (member === undefined)
          return { ...statusHistory, levels: await withSentence(statusHistory.levels), problems };
        const spans = new Map(Object.entries(statusHistory.members)).get(member);
        const own = problems.filter((problem) =>
          underLastNames([problem], statusHistory.renames).some(
            (each) =>
              each.subject.kind === 'cluster' ||
              each.subject.member === member ||
              namesHiddenBy(each).includes(member),
          ),
        );
        return spans && { ...statusHistory, members: { [member]: spans }, problems: own };
      }),
  };
}

const forApi = ({ part, value }: InstancesResponse): InstancesResponse => ({
  part,
  value: value?.map(withoutPlacement) ?? null,
});

const eventOf = (occurrence: Occurrence): RecordedEvent[] =>
  occurrence.kind === 'lifecycle' ? [{ ...occurrence.event, id: occurrence.id }] : [];
