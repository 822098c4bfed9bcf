/** A minimal in-memory store, for tests of code that uses a store. */

import { buildEntries } from '#core/domain/activity/entries/build.ts';
import { categoryOf } from '#core/domain/summary/event-counts.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { memberOfInstanceKind } from '../facts.ts';
import { recordKey, selectRecords } from '../read/select-records.ts';
import type {
  Batch,
  Fact,
  HistoryStore,
  RecordedRange,
  ListQuery,
  Page,
  ParsedRows,
  Sample,
  StoreFailure,
  StoredRecord,
} from '../store.ts';
import { emptySummary, stringifySummary } from '../usage-summary.ts';

export type MemoryStore = HistoryStore & {
  /** Makes all writes fail with this failure. Null restores normal operation. */
  fail(failure: StoreFailure | null): void;
  /** Discards all data, as if the file had been deleted. */
  forget(): void;
  /** Returns a cluster's facts in write order. */
  facts(cluster: string): readonly Fact[];
};

type ClusterData = {
  facts: Fact[];
  changes: RecordedChange[];
  occurrences: Occurrence[];
  samples: Sample[];
  last: RecordedRange | null;
  written: Map<string, number>;
};

export function openMemory(): MemoryStore {
  const clusters = new Map<string, ClusterData>();
  const records = new Map<string, StoredRecord>();
  let failure: StoreFailure | null = null;
  let occurrenceId = 0;
  const of = (cluster: string): ClusterData => {
    const data = clusters.get(cluster) ?? {
      facts: [],
      changes: [],
      occurrences: [],
      samples: [],
      last: null,
      written: new Map(),
    };
    clusters.set(cluster, data);
    return data;
  };

  const write = (batch: Batch): Result<void, StoreFailure> => {
    if (failure !== null) return err(failure);
    const data = of(batch.cluster);
    if (batch.seq > 1 && !data.written.has(batch.run))
      return err({ kind: 'forgotten', message: 'the store was cleared' });
    if (batch.seq <= (data.written.get(batch.run) ?? 0)) return ok(undefined);
    data.written.set(batch.run, batch.seq);
    // Clone the values, so that tests notice data that would not survive storage.
    data.facts.push(...structuredClone(batch.facts));
    data.changes.push(...structuredClone(batch.changes));
    for (const occurrence of batch.occurrences) {
      occurrenceId += 1;
      data.occurrences.push({ ...structuredClone(occurrence), id: occurrenceId });
    }
    data.samples.push(...batch.samples);
    const earliestMs = Math.min(data.last?.firstMs ?? batch.atMs, ...batch.facts.map(({ fromMs }) => fromMs));
    data.last = { firstMs: earliestMs, atMs: batch.atMs };
    return ok(undefined);
  };
  /** Returns the facts that are valid at `atMs`, including null facts. */
  const validFacts = (cluster: string, kinds: readonly string[], atMs: number): Fact[] => {
    const matches = new Map<string, Fact>();
    for (const fact of of(cluster).facts) {
      if (!kinds.includes(fact.kind) || fact.fromMs > atMs) continue;
      const key = JSON.stringify([fact.kind, fact.name]);
      if (fact.fromMs >= (matches.get(key)?.fromMs ?? 0)) matches.set(key, fact);
    }
    return [...matches.values()];
  };
  const stored = async <T>(value: T): Promise<Result<T, StoreFailure>> =>
    failure === null ? ok(value) : err(failure);
  const missing = async <T>(): Promise<Result<T, StoreFailure>> =>
    err({ kind: 'not-found', message: 'not supported by the memory store' });

  return {
    forget() {
      clusters.clear();
      records.clear();
    },
    fail(next) {
      failure = next;
    },
    facts: (cluster) => of(cluster).facts,
    write: async (batch) => write(batch),
    last: (cluster) => stored(of(cluster).last),
    lastChangeId: () =>
      stored(Math.max(0, ...[...clusters.values()].flatMap(({ changes }) => changes.map(({ id }) => id)))),
    at: (cluster, kinds, atMs) =>
      stored(validFacts(cluster, kinds, atMs).filter(({ value }) => value !== null)),
    over: (cluster, kinds, fromMs, toMs, name) =>
      stored(
        [
          ...validFacts(cluster, kinds, fromMs).filter(({ value }) => value !== null),
          ...of(cluster).facts.filter(
            (fact) => kinds.includes(fact.kind) && fact.fromMs > fromMs && fact.fromMs < toMs,
          ),
        ]
          .filter((fact) => name === undefined || [name].flat().includes(fact.name))
          .toSorted((a, b) => compare(a.kind, b.kind) || compare(a.name, b.name) || a.fromMs - b.fromMs),
      ),
    instanceNames(cluster, prefix) {
      const names = of(cluster).facts.flatMap(({ kind, name }) =>
        memberOfInstanceKind(kind) === null ? [] : name,
      );
      return stored([...new Set(names)].filter((name) => name.includes(`/${prefix}`)));
    },
    changes: (query) =>
      stored(
        page(
          of(query.cluster).changes.filter(({ kind }) => query.kinds?.includes(kind) ?? true),
          query,
        ),
      ),
    occurrences: (query) =>
      stored(
        page(
          of(query.cluster).occurrences.filter(({ kind }) => query.kinds?.includes(kind) ?? true),
          query,
        ),
      ),
    activitySummary({ cluster, fromMs, toMs }) {
      const entries = buildEntries(of(cluster)).flatMap(({ entry }) =>
        entry.kind === 'routine' ? [] : entry,
      );
      return stored(JSON.stringify({ fromMs, toMs, entries, routine: [], unreadable: [] }));
    },
    digestOccurrences(query) {
      const { items: all } = page(of(query.cluster).occurrences, { ...query, limit: Infinity });
      const { items = [], others = [] } = Object.groupBy(all, ({ kind }, index) =>
        index < query.limit || kind === 'action' ? 'items' : 'others',
      );
      const counts = [...Map.groupBy(others, categoryOf)].map(([category, { length }]) => ({
        category,
        count: length,
      }));
      return stored({ items, counts, unreadable: [] });
    },
    operationsUnderWay: (cluster, atMs) =>
      stored({
        items: of(cluster).occurrences.filter(
          (each) =>
            each.kind === 'operation' &&
            each.atMs > atMs &&
            each.operation.createdAtMs !== null &&
            each.operation.createdAtMs <= atMs,
        ),
        unreadable: [],
      }),
    samples: ({ cluster, members, metrics, fromMs, toMs, stepMs }) =>
      stored(
        rolledUp(
          of(cluster).samples.filter(
            ({ member, metric, atMs }) =>
              atMs >= fromMs &&
              atMs < toMs &&
              (members?.includes(member) ?? true) &&
              (metrics?.includes(metric) ?? true),
          ),
          stepMs,
        ),
      ),
    sampleSteps: (wanted) => stored(wanted),
    samplesAt: (cluster, atMs, withinMs, wanted) => {
      const matches = new Map<string, Sample>();
      for (const sample of of(cluster).samples) {
        if (sample.atMs > atMs || sample.atMs < atMs - withinMs) continue;
        if (wanted === undefined || sample.member === wanted)
          matches.set(JSON.stringify([sample.member, sample.metric]), sample);
      }
      return stored([...matches.values()]);
    },
    usageSummary: (query) => stored(stringifySummary(emptySummary(query))),
    usage: () => stored({ items: [], unreadable: [] }),
    notes: () => stored([]),
    addNote: missing,
    reviseNote: missing,
    revisions: missing,
    audit: () => stored({ items: [], next: null }),
    addAudit: missing,
    addEnding: missing,
    endings: () => stored([]),
    tokens: () => stored([]),
    putToken: missing,
    records: (query) =>
      stored({ items: structuredClone(selectRecords(records.values(), query)), unreadable: [] }),
    async putRecords(written, nowMs, expected) {
      if (failure !== null) return err(failure);
      if (expected !== undefined && (records.get(recordKey(expected))?.atMs ?? null) !== expected.atMs)
        return err({ kind: 'conflict', message: 'the record has changed since it was read' });
      for (const record of written) records.set(recordKey(record), structuredClone(record));
      const kinds = new Set(written.map(({ kind }) => kind));
      for (const [key, { kind, untilMs }] of records)
        if (kinds.has(kind) && untilMs !== null && untilMs <= nowMs) records.delete(key);
      return ok(undefined);
    },
    upkeep: () => stored(false),
    usedBytes: () => stored(0),
    size: () => stored({ bytes: 0, rows: {}, clusters: [] }),
    close: async () => {},
  };
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function page<T extends { atMs: number; member: string | null }>(
  rows: readonly T[],
  query: ListQuery,
): Page<T> & ParsedRows<T> {
  const { fromMs, toMs, member, limit } = query;
  const items = rows.filter(
    (row) => row.atMs >= fromMs && row.atMs < toMs && (member === undefined || row.member === member),
  );
  return { items: items.toReversed().slice(0, limit), next: null, unreadable: [] };
}

function rolledUp(samples: readonly Sample[], stepMs: number): Sample[] {
  const rows = new Map<string, Sample>();
  for (const sample of samples) {
    const atMs = Math.floor(sample.atMs / stepMs) * stepMs;
    const key = JSON.stringify([sample.member, sample.metric, atMs]);
    const row = rows.get(key);
    rows.set(
      key,
      row === undefined
        ? { ...sample, atMs }
        : {
            ...row,
            count: row.count + sample.count,
            sum: row.sum + sample.sum,
            min: Math.min(row.min, sample.min),
            max: Math.max(row.max, sample.max),
          },
    );
  }
  return [...rows.values()].toSorted(
    (a, b) => compare(a.member, b.member) || compare(a.metric, b.metric) || a.atMs - b.atMs,
  );
}
