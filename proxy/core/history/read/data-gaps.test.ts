/** The verdict for a time in a data gap, from the recorder to the assessment. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { assessmentAtTime } from '#core/domain/briefing/assessment.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { NOW_MS, failed, ok, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { Assessment } from '#core/wire/briefing.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { Scenario } from '#testing/incident-scenario.ts';
import { readResumeState } from '../resume/resume-state.ts';
import { type MemoryStore, openMemory } from '../testing/memory-store.ts';
import { valueOf } from '../testing/store-suite.ts';
import { type RecorderDeps, createRecorder } from '../write/recorder.ts';
import { createHistoryReader } from './reader.ts';

let store: MemoryStore;
beforeEach(() => {
  vi.useFakeTimers({ now: NOW_MS });
  store = openMemory();
});
afterEach(() => vi.useRealTimers());

/** Runs a recorder that sees at most one snapshot. Returns that snapshot with its problems. */
async function recordOnce(
  snapshot: ClusterSnapshot | null,
  overrides: Partial<RecorderDeps> = {},
): Promise<ClusterSnapshot | undefined> {
  const { detail, hardware, instances } = createMemberDetails();
  const clusters = createTestClusters([snapshot ?? snapshotOf()]);
  const recorder = createRecorder({
    store,
    cluster: 'prod',
    run: `run ${Date.now()}`,
    memberData: { detail, hardware, allInstances: instances.list },
    resumeState: valueOf(await readResumeState(store, 'prod')),
    startedAtMs: Date.now(),
    now: Date.now,
    onLastChangeId: () => {},
    onStatusChange: () => {},
    ...overrides,
  });
  clusters.listen((_key, view, delta) => recorder.record(view, delta));
  if (snapshot !== null) clusters.publish(snapshot, []);
  await recorder.stop();
  vi.setSystemTime(Date.now() + HOUR_MS);
  return clusters.view('prod')?.snapshot;
}

async function assessmentAt(atMs: number): Promise<Assessment> {
  const history = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshotOf({ members: [] }),
    runningOperations: () => [],
    onUnreadable: () => {},
    now: Date.now,
  });
  const { view, moment } = valueOf(await history.view(atMs));
  expect(moment).toMatchObject({ state: 'blind', unreadable: 0 });
  return assessmentAtTime(view.snapshot, moment);
}

/** The snapshot does not show this problem, so only its record can tell. */
const FAILING_CHECK = problemInterval('check-failing', CLUSTER, NOW_MS - HOUR_MS, null);
const NO_DATA = { level: 'unknown', sentence: expect.stringMatching(/^No data for/), reasons: [] };

it('keeps the last verdict for as long as a page showed it', async () => {
  const last = await recordOnce({ ...snapshotOf(), problems: [FAILING_CHECK] });
  const shown = last && assess(last, NOW_MS + 2000);
  expect(shown?.level).toBe('degraded');
  expect((await assessmentAt(NOW_MS + 2000)).verdict).toEqual(shown);
  expect((await assessmentAt(NOW_MS + 7000)).verdict).toMatchObject(NO_DATA);
});

it('ends OK when the member list expires, even if the last snapshot is newer', async () => {
  await recordOnce(snapshotOf({ parts: { members: failed('timeout', 3000), server: ok() } }));
  expect((await assessmentAt(NOW_MS + 5000)).verdict).toMatchObject(NO_DATA);
});

it('ends Critical with the last snapshot, even if its probes are still fresh', async () => {
  const cluster = new Scenario().stop('node-1', 'node-2');
  cluster.run(30);
  vi.setSystemTime(cluster.nowMs);
  await recordOnce({ ...cluster.snapshot(), probeIntervalMs: 60_000 });
  expect((await assessmentAt(cluster.nowMs + 2000)).verdict.level).toBe('critical');
  const { verdict, briefing } = await assessmentAt(cluster.nowMs + 30_000);
  expect(verdict).toMatchObject(NO_DATA);
  expect(briefing).toMatchObject([{ title: NO_DATA.sentence }]);
});

it('does not take old data for fresh where one gap follows another', async () => {
  await recordOnce(snapshotOf());
  // The next process starts without its store.
  await recordOnce(null, { hasLostData: true });
  expect((await assessmentAt(NOW_MS + HOUR_MS + 2000)).verdict).toMatchObject({
    ...NO_DATA,
    sentence: 'No data for 1 h.',
  });
});
