import { type Result, ok } from '../result.ts';
import { assess } from '../domain/assess.ts';
import { MAX_CHANGES } from '../wire/change.ts';
import type { ClusterView } from '../wire/delta.ts';
import { watchFlaps } from '../domain/flapping.ts';
import { MAX_EVENTS, type RecordedEvent } from '../wire/event.ts';
import type { BlindSpot, Moment } from '../wire/moment.ts';
import type { Occurrence } from '../wire/occurrence.ts';
import type { Operation } from '../wire/operation.ts';
import type { Trails } from '../wire/series.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import { type Held, heldIn } from './decode.ts';
import { VIEW_KINDS, instanceKind } from './facts.ts';
import type { Past } from './history.ts';
import { operationsThen } from './operations-then.ts';
import { readingsOf } from './readings.ts';
import { type Then, detailAt, hardwareAt, instancesAt, snapshotAt } from './rehydrate.ts';
import { seriesOf, stepsOf } from './series.ts';
import type { Fact, HistoryStore, Rows, StoreFailure } from './store.ts';
import type { Unreadable } from './stored/read.ts';
import { type Renaming, blindSpotsOf, trailsOf } from './trails.ts';
import { sawNothing } from '../domain/recording-gap.ts';

/** Maximum age of a sample shown for a given time. The coarsest tier has 15 min steps. */
const READING_WITHIN_MS = 20 * 60_000;
/**
 * The recorder writes at least every 10 s. After this long without a write, the time since then counts as a
 * data gap.
 */
const UNWRITTEN_AFTER_MS = 30_000;
/** Failed operations stay listed for 5 min. */
const ENDED_WITHIN_MS = 5 * 60_000;
const MAX_RENAMINGS = 100;

export type PastDeps = {
  store: HistoryStore;
  cluster: string;
  empty(atMs: number): ClusterSnapshot;
  /** Operations that are running now. They are not stored until they end. */
  underWay(): readonly Operation[];
  /** Called on every read with the rows that this version cannot parse, usually none. */
  onUnreadable(rows: readonly Unreadable[]): void;
  now(): number;
};

/** Aborts a read at the first store failure, so that each step does not have to check its result. */
class Failed extends Error {
  readonly failure: StoreFailure;
  constructor(failure: StoreFailure) {
    super(failure.message);
    this.failure = failure;
  }
}

const value = async <T>(stored: Promise<Result<T, StoreFailure>>): Promise<T> => {
  const result = await stored;
  if (!result.ok) throw new Failed(result.error);
  return result.value;
};

async function found<T>(work: () => Promise<T>): Promise<Result<T, StoreFailure>> {
  try {
    return ok(await work());
  } catch (error) {
    if (error instanceof Failed) return { ok: false, error: error.failure };
    throw error;
  }
}

export function createPast({ store, cluster, empty, underWay, onUnreadable, now }: PastDeps): Past {
  const answer = <T>(make: (unreadable: Unreadable[]) => Promise<T>): Promise<Result<T, StoreFailure>> =>
    found(async () => {
      const unreadable: Unreadable[] = [];
      const made = await make(unreadable);
      onUnreadable(unreadable);
      return made;
    });
  const itemsOf = async <T>(
    stored: Promise<Result<Rows<T>, StoreFailure>>,
    unreadable: Unreadable[],
  ): Promise<T[]> => {
    const rows = await value(stored);
    unreadable.push(...rows.unreadable);
    return rows.items;
  };

  /** Returns an open data gap at the end of the history if writes have stopped. */
  const unwritten = (lastMs: number): BlindSpot[] =>
    now() - lastMs > UNWRITTEN_AFTER_MS ? [{ fromMs: lastMs + 1, toMs: null, cause: 'not-recorded' }] : [];

  const atMoment = async (
    atMs: number,
    kinds: readonly string[],
    unreadable: Unreadable[],
  ): Promise<{ moment: Omit<Moment, 'unreadable'>; when: Then; facts: Fact[] }> => {
    const [last, facts, since] = await Promise.all([
      value(store.last(cluster)),
      value(store.at(cluster, [...kinds, 'watch'], atMs)),
      value(store.over(cluster, ['watch'], atMs, now() + 1)),
    ]);
    const firstMs = last?.firstMs ?? null;
    if (last === null || atMs < last.firstMs) {
      return {
        moment: { atMs, state: 'before', blind: null, firstMs },
        when: { atMs, seenMs: atMs },
        facts: [],
      };
    }
    const spots = [...blindSpotsOf(since, unreadable), ...unwritten(last.atMs)];
    const blind =
      spots.find((spot) => spot.fromMs <= atMs && (spot.toMs === null || atMs < spot.toMs)) ?? null;
    const seenMs = blind !== null && sawNothing(blind) ? blind.fromMs - 1 : atMs;
    const state = blind === null ? 'recorded' : 'blind';
    return { moment: { atMs, state, blind, firstMs }, when: { atMs, seenMs }, facts };
  };
  const readingsAt = async (atMs: number, member?: string) =>
    readingsOf(await value(store.samplesAt(cluster, atMs, READING_WITHIN_MS, member)));

  const listsAt = async (
    atMs: number,
    unreadable: Unreadable[],
  ): Promise<Pick<ClusterView, 'changes' | 'events' | 'flapping'>> => {
    const query = { cluster, fromMs: 0, toMs: atMs + 1 };
    const [changes, events] = await Promise.all([
      itemsOf(store.changes({ ...query, limit: MAX_CHANGES }), unreadable),
      itemsOf(store.occurrences({ ...query, kinds: ['lifecycle'], limit: MAX_EVENTS }), unreadable),
    ]);
    return { changes, events: events.flatMap(eventOf), flapping: watchFlaps(changes).flapping(atMs) };
  };
  const operationsAt = async (atMs: number, unreadable: Unreadable[]): Promise<Operation[]> => {
    const ended = { cluster, kinds: ['operation'] as const, fromMs: atMs - ENDED_WITHIN_MS, toMs: atMs + 1 };
    const [before, after] = await Promise.all([
      itemsOf(store.occurrences({ ...ended, limit: MAX_EVENTS }), unreadable),
      itemsOf(store.operationsUnderWay(cluster, atMs), unreadable),
    ]);
    return operationsThen({ before, after, now: underWay() }, atMs);
  };

  /**
   * Calls `make` with the member's facts and the cluster-wide facts. Returns undefined if the member did not
   * exist at `atMs`.
   */
  const ofMember = <T>(
    member: string,
    atMs: number,
    kinds: readonly string[],
    make: (held: Held, then: Then) => Promise<T> | T,
  ): Promise<Result<T | undefined, StoreFailure>> =>
    answer(async (unreadable) => {
      const { facts, when } = await atMoment(atMs, ['member', ...kinds], unreadable);
      if (!facts.some(({ kind, name }) => kind === 'member' && name === member)) return undefined;
      const held = heldIn(
        facts.filter(({ kind, name }) => name === member || name === '' || kind === instanceKind(member)),
      );
      unreadable.push(...held.unreadable);
      return make(held, when);
    });

  const view: Past['view'] = (atMs) =>
    answer(async (unreadable) => {
      const [{ moment, when, facts }, readings, lists, operations] = await Promise.all([
        atMoment(atMs, VIEW_KINDS, unreadable),
        readingsAt(atMs),
        listsAt(atMs, unreadable),
        operationsAt(atMs, unreadable),
      ]);
      const held = heldIn(facts);
      unreadable.push(...held.unreadable);
      const recording = {
        state: 'recording',
        sinceMs: null,
        reason: null,
        firstMs: moment.firstMs,
      } as const;
      const snapshot =
        held.frame === undefined
          ? { ...empty(atMs), recording }
          : snapshotAt(held.frame, held, readings, operations, recording, when);
      return {
        view: { seq: 0, snapshot, ...lists },
        moment: { ...moment, unreadable: unreadable.length },
      };
    });
  /**
   * Adds the verdict sentence to the first known level, because no change within the range explains that
   * level.
   */
  const withSentence = async (levels: Trails['levels']): Promise<Trails['levels']> => {
    const index = levels.findIndex(({ level }) => level !== 'unknown');
    const first = levels[index];
    if (first === undefined || first.level === 'ok') return levels;
    const then = await value(view(first.fromMs));
    const { sentence } = assess(then.view.snapshot, first.fromMs);
    return levels.with(index, { ...first, sentence });
  };

  const reported = async <T>(
    stored: Promise<Result<T & Rows<unknown>, StoreFailure>>,
  ): Promise<Result<T & Rows<unknown>, StoreFailure>> => {
    const rows = await stored;
    if (rows.ok) onUnreadable(rows.value.unreadable);
    return rows;
  };

  return {
    changes: (query) => reported(store.changes({ cluster, ...query })),
    occurrences: (query) => reported(store.occurrences({ cluster, ...query })),
    samples: (query) => store.samples({ cluster, ...query }),
    view,
    detail: (member, atMs) =>
      ofMember(member, atMs, ['server', 'host', 'pools'], async (held, then) =>
        detailAt(member, held, await readingsAt(then.atMs, member), then),
      ),
    hardware: (member, atMs) =>
      ofMember(member, atMs, ['hardware'], async (held, then) =>
        hardwareAt(member, held, await readingsAt(then.atMs, member), then),
      ),
    instances: (member, atMs) =>
      ofMember(member, atMs, ['rings', 'counts', instanceKind(member)], (held, then) =>
        instancesAt(held, then),
      ),
    allInstances: (atMs) =>
      answer(async (unreadable) => {
        const { facts, when } = await atMoment(atMs, ['member', 'rings', 'counts'], unreadable);
        const members = facts.flatMap(({ kind, name }) => (kind === 'member' ? [name] : []));
        const instances = await value(store.at(cluster, members.map(instanceKind), atMs));
        const held = heldIn([...facts, ...instances]);
        unreadable.push(...held.unreadable);
        return instancesAt(held, when);
      }),
    series: (member, range, atMs) =>
      ofMember(member, atMs, ['pools'], async ({ pools }) => {
        const totals = new Map(
          (pools.get(member)?.value ?? []).flatMap(({ name, totalBytes }) =>
            totalBytes === null ? [] : [[name, totalBytes]],
          ),
        );
        const rows = await value(store.samples({ cluster, members: [member], ...stepsOf(range, atMs) }));
        return seriesOf(range, atMs, rows, totals);
      }),
    trails: (fromMs, toMs, nowMs, member) =>
      answer(async (unreadable) => {
        const renamed = { cluster, fromMs, toMs, kinds: ['member-renamed'] as const, limit: MAX_RENAMINGS };
        const [last, facts, changes] = await Promise.all([
          value(store.last(cluster)),
          value(store.over(cluster, ['lane', 'watch'], fromMs, toMs)),
          itemsOf(store.changes(renamed), unreadable),
        ]);
        const renamings = changes
          .toReversed()
          .flatMap(({ atMs, before, after }): Renaming[] =>
            before === null || after === null ? [] : [{ atMs, before, after }],
          );
        const tail = last === null ? [] : unwritten(last.atMs);
        const blind = [...blindSpotsOf(facts, unreadable), ...tail].filter((spot) => spot.fromMs < toMs);
        const firstMs = last?.firstMs ?? null;
        const range = { fromMs, toMs };
        const trails = trailsOf({ facts, renamings, blind, firstMs, range, nowMs, unreadable });
        if (member === undefined) return { ...trails, levels: await withSentence(trails.levels) };
        const spans = new Map(Object.entries(trails.members)).get(member);
        return spans === undefined ? undefined : { ...trails, members: { [member]: spans } };
      }),
  };
}

const eventOf = (occurrence: Occurrence): RecordedEvent[] =>
  occurrence.kind === 'lifecycle' ? [{ ...occurrence.event, id: occurrence.id }] : [];
