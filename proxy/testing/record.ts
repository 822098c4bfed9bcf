/** Records snapshots as Rollcall does, for tests that read the history back. */

import { createMemberDetails } from '../core/cluster/state/member-details.ts';
import type { HistoryReader } from '../core/history/history.ts';
import { createHistoryReader } from '../core/history/read/reader.ts';
import { readResumeState } from '../core/history/resume/resume-state.ts';
import type { HistoryStore } from '../core/history/store.ts';
import { openMemory } from '../core/history/testing/memory-store.ts';
import { type Recorder, createRecorder } from '../core/history/write/recorder.ts';
import type { RecordedChange } from '../core/wire/change.ts';
import type { ClusterSnapshot } from '../core/wire/snapshot.ts';
import { createTestClusters } from './clusters.ts';

export type Recorded = {
  store: HistoryStore;
  past: HistoryReader;
  /** Oldest first. */
  changes: RecordedChange[];
};

/** Each argument contains the snapshots of one Rollcall run. */
export async function record(...runs: readonly (readonly ClusterSnapshot[])[]): Promise<Recorded> {
  const first = runs[0]?.[0];
  const last = runs.at(-1)?.at(-1);
  if (first === undefined || last === undefined) throw new Error('there is nothing to record');
  const { key: cluster } = first.cluster;
  const store = openMemory();
  const { detail, hardware, instances } = createMemberDetails();
  const now = (): number => last.observedAtMs;
  const start = async (run: string, startedAtMs: number): Promise<Recorder> => {
    const holding = await readResumeState(store, cluster);
    if (!holding.ok) throw new Error(holding.error.message);
    return createRecorder({
      store,
      cluster,
      run,
      memberData: { detail, hardware, allInstances: instances.list },
      resumeState: holding.value,
      startedAtMs,
      now,
      onLastChangeId: () => {},
      onStatusChange: () => {},
    });
  };
  const clusters = createTestClusters([first]);
  for (const [index, run] of runs.entries()) {
    const recorder = await start(`run-${index}`, run[0]?.watchedSinceMs ?? now());
    const stopHearing = clusters.listen((_key, view, delta) => recorder.record(view, delta));
    for (const snapshot of run) clusters.publish(snapshot);
    stopHearing();
    await recorder.stop();
  }
  const past = createHistoryReader({
    store,
    cluster,
    empty: () => first,
    runningOperations: () => [],
    onUnreadable(rows) {
      if (rows.length > 0) throw new Error(`${rows.length} rows cannot be read`);
    },
    now,
  });
  return { store, past, changes: clusters.view(cluster)?.changes.toReversed() ?? [] };
}
