import { pino } from 'pino';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTestClusters } from '#testing/clusters.ts';
import { NOW_MS, operation, snapshotOf, threeHealthy } from '../domain/testing/snapshots.ts';
import type { HistoryReader } from '../history/history.ts';
import { type MemoryStore, openMemory } from '../history/testing/memory-store.ts';
import { type ClusterRecording, recordCluster } from './recording.ts';
import { type MemberDetails, createMemberDetails } from './state/member-details.ts';

let store: MemoryStore;
let recording: ClusterRecording;
let members: MemberDetails;

// With frozen timers, only a read triggers a write.
beforeEach(() => {
  vi.useFakeTimers({ now: NOW_MS });
  store = openMemory();
  members = createMemberDetails();
  recording = recordCluster({
    store,
    watched: { key: 'prod', name: 'prod', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 },
    members,
    operations: () => [],
    numberFrom: () => {},
    onReadable: () => {},
    log: pino({ level: 'silent' }),
    now: Date.now,
  });
  recording.start('first', { resumeState: null, changes: [], events: [], samples: [], unreadable: [] });
  const clusters = createTestClusters([snapshotOf({ members: [] })]);
  clusters.listen((_key, view, delta) => recording.add(view, delta));
  clusters.publish(snapshotOf({ members: threeHealthy(), observedAtMs: NOW_MS }));
});
afterEach(async () => {
  await recording.stop();
  vi.useRealTimers();
});

it('includes the latest observation in a query for the current time', async () => {
  expect(await recording.history.view(NOW_MS)).toMatchObject({
    value: { moment: { state: 'recorded' }, view: { snapshot: { members: { length: 3 } } } },
  });
});

const READERS: Record<string, (past: HistoryReader, atMs: number) => Promise<unknown>> = {
  view: (past, atMs) => past.view(atMs),
  detail: (past, atMs) => past.detail('node-1', atMs),
  hardware: (past, atMs) => past.hardware('node-1', atMs),
  instances: (past, atMs) => past.instances('node-1', atMs),
  allInstances: (past, atMs) => past.allInstances(atMs),
  statusHistory: (past, atMs) => past.statusHistory(0, atMs, NOW_MS),
  changes: (past, toMs) => past.changes({ fromMs: 0, toMs, limit: 10 }),
  occurrences: (past, toMs) => past.occurrences({ fromMs: 0, toMs, limit: 10 }),
};

it.each(Object.entries(READERS))(
  'flushes pending writes before %s reads the present, but not the past',
  async (_, read) => {
    await read(recording.history, NOW_MS - 60_000);
    expect(await store.last('prod')).toMatchObject({ value: null });
    await read(recording.history, NOW_MS);
    expect(await store.last('prod')).toMatchObject({ value: { atMs: NOW_MS } });
  },
);

it('stores the count of repeated operations when it stops', async () => {
  const task = { description: 'Polishing the widgets', subjects: [], status_code: 200 };
  for (const id of [...Array.from({ length: 30 }, (_, index) => `kept-${index}`), 'first', 'second'])
    members.repeatedOperations.count(operation(id, { ...task, createdAtMs: NOW_MS, updatedAtMs: NOW_MS }), {
      namesRequestors: true,
      nowMs: NOW_MS,
      wasListed: false,
    });
  await recording.stop();
  expect(await recording.history.occurrences({ fromMs: 0, toMs: NOW_MS + 1, limit: 10 })).toMatchObject({
    value: { items: [{ operation: { id: 'second', repeats: { count: 2, sinceMs: NOW_MS } } }] },
  });
});
