/** Random sequences of cluster snapshots for property tests. */

import * as fc from 'fast-check';
import { snapshots } from '../core/domain/testing/arbitraries.ts';
import { POLL_INTERVAL_MS } from '../core/domain/testing/snapshots.ts';
import { NO_METRICS } from '../core/wire/member-metrics.ts';
import { ClusterSnapshot } from '../core/wire/snapshot.ts';

const TIME = /(?:^a|A)tMs$|SinceMs$|NotAfterMs$|SeenAtMs$/;

/**
 * Shifts a snapshot by `byMs`. Metrics are omitted, because values derived from them are only as exact as the
 * samples.
 */
function moved(scene: ClusterSnapshot, byMs: number): ClusterSnapshot {
  const text = JSON.stringify({
    ...scene,
    members: scene.members.map((member) => ({ ...member, vitals: NO_METRICS })),
  });
  return ClusterSnapshot.parse(
    JSON.parse(text, (key, value: unknown) =>
      typeof value === 'number' && TIME.test(key) ? value + byMs : value,
    ),
  );
}

/** Consecutive snapshots are at least one poll interval apart. */
export const histories: fc.Arbitrary<ClusterSnapshot[]> = fc
  .array(fc.tuple(snapshots, fc.constantFrom(POLL_INTERVAL_MS, 3 * POLL_INTERVAL_MS, 60_000)), {
    minLength: 1,
    maxLength: 8,
  })
  .map((steps) => {
    let atMs = 0;
    return steps.map(([scene, pauseMs]) => moved(scene, (atMs += pauseMs)));
  });

/**
 * Splits a history into two Rollcall runs at `restartAt`. Each run starts with no data and retains the data
 * it has read.
 */
export function inTwoRuns(history: readonly ClusterSnapshot[], restartAt: number): ClusterSnapshot[][] {
  const isRead = ({ parts }: ClusterSnapshot): boolean => parts.members.observedAtMs !== null;
  // A member list is never empty, because it includes the member that served it.
  const isPossible = (snapshot: ClusterSnapshot): boolean => isRead(snapshot) === snapshot.members.length > 0;
  const runs = [history.slice(0, restartAt), history.slice(restartAt)].map((run) => run.filter(isPossible));
  return runs
    .filter((run) => run.length > 0)
    .map((run) => {
      const startedAtMs = run[0]?.observedAtMs ?? 0;
      return run
        .filter((snapshot, index) => isRead(snapshot) || !run.slice(0, index).some(isRead))
        .map((snapshot) => {
          const { members: list } = snapshot.parts;
          const observedAtMs = list.observedAtMs === null ? null : Math.max(list.observedAtMs, startedAtMs);
          const parts = { ...snapshot.parts, members: { ...list, observedAtMs } };
          return { ...snapshot, watchedSinceMs: startedAtMs, parts };
        });
    });
}
