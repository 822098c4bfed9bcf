/** History for route tests. Lists and notes use a real store, and point-in-time reads are stubbed. */

import { firstSnapshot } from '../core/cluster/state/snapshot.ts';
import { POLL_INTERVAL_MS, MINUTE, NOW_MS, snapshotOf } from '../core/domain/testing/snapshots.ts';
import { span, statusHistoryOf } from '../core/domain/testing/status-history.ts';
import type { HistoryReader } from '../core/history/history.ts';
import { readStoredActivity } from '../core/history/read/activity.ts';
import { catchStoreErrors } from '../core/history/read/store-reads.ts';
import { openSqlite } from '../core/history/sqlite.ts';
import type { HistoryStore, StoreFailure } from '../core/history/store.ts';
import { type Result, err, ok } from '../core/util/result.ts';
import type { ClusterView } from '../core/wire/delta.ts';

/** The start of the recorded history. */
export const FIRST_MS = NOW_MS - 60 * MINUTE;

export type TestHistory = {
  store: HistoryStore;
  past(cluster: string): HistoryReader;
  /** Makes all point-in-time reads fail. Pass null to restore them. */
  fail(failure: StoreFailure | null): void;
};

const NOT_READ = { status: 'pending', failure: null, observedAtMs: null, failingSinceMs: null } as const;

/**
 * Creates the history of one cluster, `prod`, which has been healthy since `FIRST_MS` and has no member
 * details.
 */
export async function makeHistory(overrides: Partial<HistoryReader> = {}): Promise<TestHistory> {
  const opened = await openSqlite(':memory:');
  if (!opened.ok) throw new Error(opened.error.message);
  let failure: StoreFailure | null = null;
  const told = async <T>(value: T): Promise<Result<T, StoreFailure>> =>
    failure === null ? ok(value) : err(failure);
  const momentOf = (atMs: number) => ({
    atMs,
    state: atMs < FIRST_MS ? ('before' as const) : ('recorded' as const),
    blind: null,
    firstMs: FIRST_MS,
    unreadable: 0,
  });
  const past: HistoryReader = {
    view: (atMs) => told({ view: viewOf(atMs), moment: momentOf(atMs) }),
    detail: () => told(undefined),
    hardware: () => told(undefined),
    instances: () => told(undefined),
    allInstances: () => told({ part: NOT_READ, value: null }),
    placement: () => told({ instances: { part: NOT_READ, value: null }, settings: null, pools: [] }),
    instance: (instance, _range, atMs) =>
      told({
        ...instance,
        part: NOT_READ,
        value: null,
        fromMs: atMs,
        toMs: atMs,
        spans: [],
        gaps: [],
        events: [],
        hasMoreEvents: false,
        unreadable: 0,
      }),
    spans: ({ fromMs, toMs }) => told({ fromMs, toMs, instances: [], omitted: 0 }),
    hasInstance: () => told(false),
    usage: () => told({ part: NOT_READ, value: null }),
    instanceSeries: (_instance, _range, atMs) =>
      told({
        nowMs: atMs,
        stepMs: 60_000,
        fromMs: atMs,
        cpuCores: [],
        cpuMaxCores: [],
        cpuLimitCores: [],
        memoryBytes: [],
        memoryMaxBytes: [],
        memoryLimitBytes: [],
        totals: {},
        measuredMs: {},
      }),
    series: () => told(undefined),
    usageBreakdown: () => told(undefined),
    rises: () => told(undefined),
    storageBreakdown: () => told(undefined),
    trends: (_members, atMs) =>
      told({ fromMs: atMs, stepMs: MINUTE, load: [], memory: [], fullestPool: [], runningInstances: [] }),
    levels: (fromMs) => told([{ fromMs, level: 'ok' as const }]),
    problems: () => told([]),
    shownProblems: () => told([]),
    transitions: () => told({ interruptions: [], members: [] }),
    statusHistory: (fromMs, toMs, nowMs, member) =>
      told(
        member === undefined || member === 'node-1'
          ? statusHistoryOf({
              fromMs,
              toMs,
              nowMs,
              firstMs: FIRST_MS,
              members: { 'node-1': [span(FIRST_MS)] },
            })
          : undefined,
      ),
    changes: (query) => opened.value.changes({ cluster: 'prod', ...query }),
    occurrences: (query) => opened.value.occurrences({ cluster: 'prod', ...query }),
    activity: (query) =>
      catchStoreErrors(() => readStoredActivity(opened.value, { cluster: 'prod', ...query }, [])),
    saturation: () => told({ recordedMs: 0, lacksUsage: false, unmeasuredMs: 0, atLimit: [], overloads: [] }),
    digestOccurrences: (query) => opened.value.digestOccurrences({ cluster: 'prod', ...query }),
    samples: (query) => opened.value.samples({ cluster: 'prod', ...query }),
    sampleSteps: (wanted) => opened.value.sampleSteps(wanted),
    instanceUsage: () => told([]),
    usageOnMember: () => told([]),
    ...overrides,
  };
  return {
    store: opened.value,
    past: () => past,
    fail(next) {
      failure = next;
    },
  };
}

function viewOf(atMs: number): ClusterView {
  const cluster = {
    key: 'prod',
    name: 'prod',
    demo: false,
    rollCallIntervalMs: POLL_INTERVAL_MS,
    probeIntervalMs: POLL_INTERVAL_MS,
  };
  const snapshot = atMs < FIRST_MS ? { ...firstSnapshot(cluster, atMs), observedAtMs: atMs } : movedTo(atMs);
  return { seq: 0, snapshot, changes: [], events: [], flapping: [] };
}

/** Returns the healthy snapshot as observed at `atMs`. */
function movedTo(atMs: number): ClusterView['snapshot'] {
  const scene = snapshotOf();
  const seen = { ...scene.parts.members, observedAtMs: atMs };
  return {
    ...scene,
    observedAtMs: atMs,
    parts: { server: seen, cluster: seen, members: seen, groups: seen },
    members: scene.members.map((member) => ({ ...member, probe: { ...member.probe, observedAtMs: atMs } })),
  };
}
